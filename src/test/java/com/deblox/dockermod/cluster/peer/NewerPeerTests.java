package com.deblox.dockermod.cluster.peer;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * A node of a newer version sends a task to an older one that does not know it.
 */
class NewerPeerTests {

	private static TestNode older;

	private static TestNode newer;

	@BeforeAll
	static void start() {
		older = TestNode.start("older", null);
		newer = TestNode.start("newer", older,
				(config) -> config.getSerializationConfig()
					.getCompactSerializationConfig()
					.addSerializer(new CensusSerializer()));
	}

	@AfterAll
	static void stop() {
		newer.close();
		older.close();
	}

	@Test
	void toEngineExceptionWhenTaskIsUnknownAsksForAnUpgrade() {
		Future<Integer> pending = newer.hazelcast.getExecutorService(PeerExecutor.QUICK.executorName())
			.submitToMember(new Census(), older.hazelcast.getCluster().getLocalMember());
		ExecutionException failure = catchThrowableOfType(ExecutionException.class, pending::get);
		EngineException unknown = PeerCalls.toEngineException(newer.nodes.get("older"),
				Objects.requireNonNull(failure.getCause()));
		assertThat(unknown.errorCode()).isEqualTo(ErrorCode.NOT_SUPPORTED);
		assertThat(unknown).hasMessage("older runs DockerMod 1.2.3, which does not support this request: upgrade it");
	}

	@Test
	void toEngineExceptionWhenAKnownTaskFailsAsksForNoUpgrade() {
		assertThat(PeerCalls.toEngineException(newer.nodes.get("older"), new IllegalArgumentException()).errorCode())
			.isEqualTo(ErrorCode.INTERNAL);
	}

	/** A task of a newer version. */
	private static final class Census implements Callable<Integer> {

		@Override
		public Integer call() {
			return 1;
		}

	}

	private static final class CensusSerializer implements CompactSerializer<Census> {

		@Override
		public Census read(CompactReader reader) {
			return new Census();
		}

		@Override
		public void write(CompactWriter writer, Census census) {
			writer.writeString("of", "everything");
		}

		@Override
		public String getTypeName() {
			return "dockermod.census-task";
		}

		@Override
		public Class<Census> getCompactClass() {
			return Census.class;
		}

	}

}
