/**
 * Saves the files of a deploy, and brings the former ones back. It writes the project's
 * folder, its volume of files and the cluster's copy, and changes no container of the
 * project. {@code projectfiles.FolderPlan} decides which files are overwritten.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.files;

import org.jspecify.annotations.NullMarked;
