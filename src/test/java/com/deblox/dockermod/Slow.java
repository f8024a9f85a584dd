package com.deblox.dockermod;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Leaves a fast test out of the quick run, which is {@code script/test} without
 * arguments. It is for sweeps, long tables and tests that start processes or whole nodes.
 * Each other run has these tests.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@ExtendWith(QuickRun.class)
public @interface Slow {

	/**
	 * The rows of a parameterized method that stay in the quick run, counted from 1.
	 */
	int[] sample() default {};

}
