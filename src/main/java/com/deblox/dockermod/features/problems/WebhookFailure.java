package com.deblox.dockermod.features.problems;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;

/**
 * Why a call of the webhook failed. No text has its address.
 *
 * @param isRefusal whether the same call would fail again
 * @param retryAfter the seconds for which the receiver wants no call from any node
 */
record WebhookFailure(String reason, String fix, boolean isRefusal, long retryAfter) {

	/** A wrong header must not silence the webhook for days. */
	private static final long LONGEST_WAIT = 3600;

	/** The wait after a 429 that names no time. */
	private static final long USUAL_WAIT = 60;

	static WebhookFailure of(OutgoingException ex) {
		String fix = switch (ex.kind()) {
			case PROXY -> "check the proxy, and HTTPS_PROXY, HTTP_PROXY and NO_PROXY in the node's environment";
			case TLS -> "check the receiver's certificate, or name its certificate authority in SSL_CERT_FILE";
			default -> "check the receiver and its address, and set HTTPS_PROXY if this host needs a proxy";
		};
		return new WebhookFailure(String.valueOf(ex.getMessage()), fix, false, 0);
	}

	static WebhookFailure of(OutgoingHttp.Answer answer, WebhookFormat format, Instant now) {
		int status = answer.status();
		String reason = "it answers " + status;
		if (status == 408 || status == 429 || status >= 500) {
			long wait = seconds(answer.headers().getOrDefault("Retry-After", ""), now,
					(status == 429) ? USUAL_WAIT : 0);
			return new WebhookFailure(reason,
					(status == 429) ? "wait, or raise the receiver's rate limit" : "check the receiver", false,
					Math.clamp(wait, 0, LONGEST_WAIT));
		}
		String fix = switch (status) {
			case 400, 413, 415, 422 -> "check the address, and that the receiver takes the format " + format.label()
					+ ", or choose another with --format or dockermod.webhook.format";
			case 401, 403 -> "check the token or the login in the address, and that of the proxy if there is one";
			default -> (status < 400) ? "use the address to which it redirects"
					: "check the address, and that the webhook still exists at the receiver";
		};
		return new WebhookFailure(reason, fix, true, 0);
	}

	/** The header has seconds or a date. Discord may add a fraction. */
	private static long seconds(String header, Instant now, long otherwise) {
		if (header.matches("\\d+(\\.\\d+)?")) {
			return (long) Math.ceil(Double.parseDouble(header));
		}
		try {
			return ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME).toEpochSecond()
					- now.getEpochSecond();
		}
		catch (DateTimeParseException ex) {
			return otherwise;
		}
	}

}
