package io.kserf.operator.permissions;

import java.util.List;

/**
 * One rule of the operator's roles.
 *
 * @param why the operator needs it
 * @param group of the resources; empty for the core
 */
record RbacRule(String why, String group, List<String> resources, List<String> verbs) {
  static RbacRule to(String why, String group, List<String> resources, String... verbs) {
    return new RbacRule(why, group, resources, List.of(verbs));
  }
}
