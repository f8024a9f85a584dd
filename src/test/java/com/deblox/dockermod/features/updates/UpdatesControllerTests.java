package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.CurrentCaller;
import jakarta.servlet.ServletInputStream;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;
import org.springframework.mock.web.DelegatingServletInputStream;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the permits of {@link UpdatesController}.
 */
class UpdatesControllerTests {

	private static final UpdateTargets.Choice CHOICE = new UpdateTargets.Choice(null, "node1", null, null, null);

	private final CountDownLatch reading = new CountDownLatch(32);

	private final CompletableFuture<Integer> end = new CompletableFuture<>();

	@Test
	void updateWhoseBodyDoesNotComeHoldsNoPermit() throws IOException {
		UpdateTargets targets = mock();
		given(targets.find(any(), any())).willReturn(new UpdateTargets.Found(List.of(), List.of()));
		UpdatesController controller = new UpdatesController(targets, mock(Answers.RETURNS_MOCKS), mock(), mock());
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			try {
				for (int i = 0; i < 32; i++) {
					MockHttpServletRequest request = silent("user/silent" + i % 2 + "/");
					Future<?> _ = threads.submit(() -> {
						controller.update(CHOICE, null, request, new MockHttpServletResponse());
						return null;
					});
				}
				await().until(() -> this.reading.getCount() == 0);
				MockHttpServletResponse response = new MockHttpServletResponse();
				controller.check(CHOICE, null, silent("user/bob/"), response);
				assertThat(response.getContentAsString()).contains("\"complete\":true");
			}
			finally {
				this.end.complete(-1);
			}
		}
	}

	private MockHttpServletRequest silent(String caller) {
		InputStream body = new InputStream() {

			@Override
			public int read() {
				UpdatesControllerTests.this.reading.countDown();
				return UpdatesControllerTests.this.end.join();
			}

			@Override
			public int read(byte[] bytes, int offset, int length) {
				return read();
			}

		};
		MockHttpServletRequest request = new MockHttpServletRequest() {

			@Override
			public ServletInputStream getInputStream() {
				return new DelegatingServletInputStream(body);
			}

		};
		request.setAttribute(CurrentCaller.class.getName(), Caller.parse(caller));
		request.setAttribute(ObservedRequests.class.getName() + ".context",
				new RequestContext(Caller.parse(caller), RequestId.random()));
		return request;
	}

}
