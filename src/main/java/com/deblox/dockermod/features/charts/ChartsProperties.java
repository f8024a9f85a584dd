package com.deblox.dockermod.features.charts;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the last hour's charts.
 *
 * @param enabled whether this node keeps the last hour of its host and its containers in
 * memory, for the charts of the web UI
 */
@ConfigurationProperties("dockermod.history")
record ChartsProperties(@DefaultValue("true") boolean enabled) {

}
