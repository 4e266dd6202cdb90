package io.kserf.operator.kubernetes.permissions;

import java.util.List;

/**
 * One rule of the operator's roles.
 *
 * @param why why the operator needs the rule
 * @param group the API group of the resources; empty for the core group
 */
record RbacRule(String why, String group, List<String> resources, List<String> verbs) {
  static RbacRule to(String why, String group, List<String> resources, String... verbs) {
    return new RbacRule(why, group, resources, List.of(verbs));
  }
}
