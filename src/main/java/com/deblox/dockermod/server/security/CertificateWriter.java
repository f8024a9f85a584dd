package com.deblox.dockermod.server.security;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.deblox.dockermod.server.security.CertificateAuthority.AlternativeName;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * Writes certificates, which Java can only read. No other class of this package names
 * Bouncy Castle, so a node that signs no certificate does not load it. It only encodes,
 * and Java signs, because its provider would load hundreds of further classes.
 *
 * @param issuer the common name of the CA
 */
record CertificateWriter(String issuer, KeyPair keys) {

	/** The longest common name that RFC 5280 allows. */
	private static final int LONGEST_NAME = 64;

	private static final int SERIAL_BITS = 127;

	private static final SecureRandom RANDOM = new SecureRandom();

	X509Certificate forAuthority(String subject, PublicKey key, Instant begin, Instant end) {
		return sign(subject, key, begin, end, extension(Extension.basicConstraints, true, new BasicConstraints(true)),
				extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
	}

	X509Certificate forUse(String subject, PublicKey key, String use, List<AlternativeName> names, Instant begin,
			Instant end) {
		return sign(subject, key, begin, end, extension(Extension.basicConstraints, true, new BasicConstraints(false)),
				extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature)),
				extension(Extension.extendedKeyUsage, false, new DERSequence(new ASN1ObjectIdentifier(use))),
				extension(Extension.subjectAlternativeName, false,
						new DERSequence(names.stream()
							.map((name) -> new DERTaggedObject(false, name.kind(), new DEROctetString(name.value())))
							.toArray(ASN1Encodable[]::new))));
	}

	private X509Certificate sign(String subject, PublicKey key, Instant begin, Instant end, Extension... extensions) {
		AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
		V3TBSCertificateGenerator generator = new V3TBSCertificateGenerator();
		generator.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE)));
		generator.setSignature(algorithm);
		generator.setIssuer(name(this.issuer));
		generator.setStartDate(new Time(Date.from(begin), Locale.ROOT));
		generator.setEndDate(new Time(Date.from(end), Locale.ROOT));
		generator.setSubject(name(subject));
		generator.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
		Stream<Extension> keyIds = Stream.of(
				extension(Extension.subjectKeyIdentifier, false,
						new SubjectKeyIdentifier(CertificateAuthority.keyId(key))),
				extension(Extension.authorityKeyIdentifier, false,
						new AuthorityKeyIdentifier(CertificateAuthority.keyId(this.keys.getPublic()))));
		generator.setExtensions(new Extensions(Stream.concat(Stream.of(extensions), keyIds).toArray(Extension[]::new)));
		TBSCertificate content = generator.generateTBSCertificate();
		try {
			Signature signature = Signature.getInstance(DerivedKey.SIGNATURE);
			signature.initSign(this.keys.getPrivate());
			signature.update(content.getEncoded(ASN1Encoding.DER));
			byte[] signed = new DERSequence(
					new ASN1Encodable[] { content, algorithm, new DERBitString(signature.sign()) })
				.getEncoded(ASN1Encoding.DER);
			return (X509Certificate) CertificateFactory.getInstance("X.509")
				.generateCertificate(new ByteArrayInputStream(signed));
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new IllegalStateException("This Java cannot sign a certificate", ex);
		}
	}

	private static Extension extension(ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
		try {
			return Extension.create(id, critical, value);
		}
		catch (IOException ex) {
			throw new IllegalStateException("The extension " + id + " cannot be encoded", ex);
		}
	}

	/** Clients compare the bytes of an issuer's name, so it stays a UTF8String. */
	private static X500Name name(String common) {
		return new X500Name(new RDN[] {
				new RDN(BCStyle.CN, new DERUTF8String(common.substring(0, Math.min(common.length(), LONGEST_NAME)))) });
	}

}
