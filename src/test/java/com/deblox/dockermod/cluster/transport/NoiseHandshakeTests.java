package com.deblox.dockermod.cluster.transport;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.HexFormat;

import javax.crypto.AEADBadTagException;
import javax.crypto.KeyAgreement;

import com.deblox.dockermod.Slow;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The Noise protocol, by the vectors that the project cacophony publishes for
 * {@code Noise_NNpsk0_25519_AESGCM_SHA256}.
 */
class NoiseHandshakeTests {

	private static final byte[] PROLOGUE = hex("4a6f686e2047616c74");

	private static final byte[] KEY = hex("54686973206973206d7920417573747269616e20706572737065637469766521");

	@Test
	void handshakeMatchesPublishedVectors() throws GeneralSecurityException {
		NoiseHandshake initiator = new NoiseHandshake(KEY, PROLOGUE,
				keyPair("893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a"));
		NoiseHandshake responder = new NoiseHandshake(KEY, PROLOGUE,
				keyPair("bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b"));
		byte[] first = initiator.write(text("Ludwig von Mises"));
		assertThat(first).isEqualTo(hex("ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c7944"
				+ "7c37a89fc17813788d30df2d59501d6066f5f8aecc3406bbd9829f2d24a531b1"));
		assertThat(responder.read(first)).isEqualTo(text("Ludwig von Mises"));
		byte[] second = responder.write(text("Murray Rothbard"));
		assertThat(second).isEqualTo(hex("95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f1448088432f"
				+ "29d79368ef9de4e1ae7a362fb05bf0ad668e026bf5714554497b3a720461"));
		assertThat(initiator.read(second)).isEqualTo(text("Murray Rothbard"));
		assertThat(initiator.hash()).isEqualTo(responder.hash())
			.isEqualTo(hex("9f3b1f9afd7767767b5b9d1069844a6154fdbdcc36dfb3e31c0fffc5c973d530"));
		NoiseHandshake.Keys own = initiator.keys();
		NoiseHandshake.Keys other = responder.keys();
		assertTravels("F. A. Hayek", "7c01e898a6201f36aecee532e29cd0b7f8ffa29d3366ad0dce39a6", own.fromInitiator(),
				other.fromInitiator());
		assertTravels("Carl Menger", "a9ff535aace3db6a1da1a7fb00fe2de2622bb373abad9fb42c00e0", other.fromResponder(),
				own.fromResponder());
		assertTravels("Jean-Baptiste Say", "6cfc49a3e65472edc2d0152abe5ce950170a8a47c959f30bd48b5f0aacf29adbfd",
				own.fromInitiator(), other.fromInitiator());
	}

	@Test
	void readWhenOtherSideHasAnotherKeyFails() throws GeneralSecurityException {
		byte[] first = new NoiseHandshake(new byte[32], PROLOGUE).write();
		NoiseHandshake responder = new NoiseHandshake(KEY, PROLOGUE);
		assertThatExceptionOfType(AEADBadTagException.class).isThrownBy(() -> responder.read(first));
	}

	@Test
	void decryptWhenMessageIsChangedRepeatedOrLeftOutFails() throws GeneralSecurityException {
		byte[] first = encrypt(new NoiseCipher(KEY), text("first"));
		NoiseCipher sender = new NoiseCipher(KEY);
		encrypt(sender, text("first"));
		byte[] later = encrypt(sender, text("second"));
		byte[] changed = first.clone();
		changed[0] ^= 1;
		assertDoesNotDecrypt(new NoiseCipher(KEY), changed);
		assertDoesNotDecrypt(new NoiseCipher(KEY), later);
		NoiseCipher receiver = new NoiseCipher(KEY);
		assertThat(decrypt(receiver, first)).isEqualTo(text("first"));
		assertDoesNotDecrypt(receiver, first);
	}

	@Slow
	@Test
	void decryptAfterAMillionMessagesFollowsTheChangeOfKeys() throws GeneralSecurityException {
		NoiseCipher sender = new NoiseCipher(KEY);
		NoiseCipher receiver = new NoiseCipher(KEY);
		ByteBuffer plain = ByteBuffer.allocate(1);
		ByteBuffer sealed = ByteBuffer.allocate(1 + NoiseCipher.TAG);
		for (int i = 0; i < (1 << 20) + 2; i++) {
			sender.encrypt(plain.clear(), sealed.clear());
			receiver.decrypt(sealed.flip(), plain.clear());
		}
		assertThat(plain.position()).isEqualTo(1);
	}

	private static void assertTravels(String message, String sealed, NoiseCipher sender, NoiseCipher receiver)
			throws GeneralSecurityException {
		assertThat(encrypt(sender, text(message))).isEqualTo(hex(sealed));
		assertThat(decrypt(receiver, hex(sealed))).isEqualTo(text(message));
	}

	private static void assertDoesNotDecrypt(NoiseCipher receiver, byte[] sealed) {
		assertThatExceptionOfType(AEADBadTagException.class).isThrownBy(() -> decrypt(receiver, sealed));
	}

	private static byte[] encrypt(NoiseCipher cipher, byte[] plain) throws GeneralSecurityException {
		ByteBuffer sealed = ByteBuffer.allocate(plain.length + NoiseCipher.TAG);
		cipher.encrypt(ByteBuffer.wrap(plain), sealed);
		return sealed.array();
	}

	private static byte[] decrypt(NoiseCipher cipher, byte[] sealed) throws GeneralSecurityException {
		ByteBuffer plain = ByteBuffer.allocate(sealed.length - NoiseCipher.TAG);
		cipher.decrypt(ByteBuffer.wrap(sealed), plain);
		return plain.array();
	}

	/**
	 * The vectors name the private keys; the public ones follow from the base point, 9.
	 */
	private static KeyPair keyPair(String privateKey) throws GeneralSecurityException {
		KeyFactory keys = KeyFactory.getInstance("X25519");
		PrivateKey own = keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, hex(privateKey)));
		KeyAgreement agreement = KeyAgreement.getInstance("X25519");
		agreement.init(own);
		agreement.doPhase(publicKey(keys, BigInteger.valueOf(9)), true);
		byte[] littleEndian = agreement.generateSecret();
		byte[] bigEndian = new byte[littleEndian.length];
		for (int i = 0; i < bigEndian.length; i++) {
			bigEndian[i] = littleEndian[bigEndian.length - 1 - i];
		}
		return new KeyPair(publicKey(keys, new BigInteger(1, bigEndian)), own);
	}

	private static PublicKey publicKey(KeyFactory keys, BigInteger u) throws GeneralSecurityException {
		return keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, u));
	}

	private static byte[] text(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	private static byte[] hex(String digits) {
		return HexFormat.of().parseHex(digits);
	}

}
