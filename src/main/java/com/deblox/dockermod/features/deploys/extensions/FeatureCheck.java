package com.deblox.dockermod.features.deploys.extensions;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.Findings;

/** What another feature checks in each deploy. It changes nothing. */
public interface FeatureCheck {

	/** Reports its findings, before the deploy changes anything. */
	void checkPlan(Planned deploy);

	/** Whether it also checks the deploy with which a restore starts its project. */
	default boolean checksRestores() {
		return true;
	}

	/** Whether it checks the plan again after a pull, when all images are known. */
	default boolean checksPulledImages() {
		return false;
	}

	/**
	 * Checks a deploy whose new version runs.
	 * @param containers asks the daemons for the containers of its services
	 * @param output prints a line for the client
	 * @return a sentence for each failure. It fails the deploy, but rolls nothing back
	 */
	default List<String> checkResult(Planned deploy, Supplier<List<ContainerSummary>> containers,
			Consumer<String> output) {
		return List.of();
	}

	/**
	 * What a check sees of a deploy.
	 *
	 * @param containers the containers before the deploy, by service
	 * @param isNewVersion tells for a service whether it neither stays as it is, nor is
	 * rolled back
	 * @param images finds the image that a name means now
	 * @param changesNetwork whether a network changes, which leaves the deploy no
	 * rollback
	 */
	record Planned(ProjectId project, Caller caller, ComposeModel model, Map<String, List<ContainerSummary>> containers,
			Predicate<String> isNewVersion, Function<String, ImageDetails> images, boolean changesNetwork,
			Findings findings, boolean isRollback) {
	}

}
