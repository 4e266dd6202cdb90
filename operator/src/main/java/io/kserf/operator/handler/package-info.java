/**
 * SerfHandlers: pods that receive events and answer queries. The operator watches the selected
 * pods, and gives each agent the pods on its node and the messages that these pods have not
 * accepted yet. The agents send the requests.
 */
@NullMarked
package io.kserf.operator.handler;

import org.jspecify.annotations.NullMarked;
