package io.kserf.operator.kubernetes.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.kserf.healing.Healings;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * The committed roles match the operator's {@link RbacRules}. To generate them again:
 *
 * <pre>
 * ./mvnw -q -pl operator -am test -Dtest=RbacManifestsTest -Dsurefire.failIfNoSpecifiedTests=false
 *     -Dkserf.rbac.write=true</pre>
 *
 * <p>Then regenerate the copies under deploy, as KustomizeFilesTest in charts describes.
 */
class RbacManifestsTest {
  private static final Path ROOT = Path.of(System.getProperty("kserf.root", ".."));

  @Test
  void theCommittedRolesAreWhatTheRightsGenerate() throws IOException {
    for (var file : RbacManifests.generate().entrySet()) {
      var path = ROOT.resolve(file.getKey());
      if (Boolean.getBoolean("kserf.rbac.write")) {
        Files.writeString(path, file.getValue());
      }
      assertThat(path)
          .as("generate it again, see this test's class comment")
          .hasContent(file.getValue());
    }
  }

  @Test
  void theRoleEditCannotWriteSerfClusters() {
    assertThat(RbacRules.ofEditors())
        .flatMap(RbacRule::resources)
        .contains("serfevents")
        .doesNotContain("serfclusters");
  }

  @Test
  void secretsCanNeitherBeListedNorWatched() {
    assertThat(RbacRules.inEachNamespace())
        .filteredOn(rule -> rule.resources().contains("secrets"))
        .allSatisfy(
            rule -> assertThat(rule.verbs()).doesNotContain("list", "watch", "*", "delete"));
  }

  @Test
  void aPolicyNeedsPermissionsToWriteOnlyInModeEnforce() {
    var readOnly =
        new PermissionCheck(
            answering(
                SelfSubjectAccessReview.class,
                review -> {
                  boolean isRead =
                      Set.of("get", "list", "watch")
                          .contains(review.getSpec().getResourceAttributes().getVerb());
                  review.setStatus(
                      new SubjectAccessReviewStatusBuilder()
                          .withAllowed(
                              isRead
                                  || review
                                      .getSpec()
                                      .getResourceAttributes()
                                      .getResource()
                                      .equals("serfhealings"))
                          .build());
                  return review;
                }));

    assertThat(
            readOnly.missingForHealing(
                Healings.policy("{mode: Observe, steps: [{evict: {}}]}").getSpec()))
        .isEmpty();
    assertThat(readOnly.missingForHealing(Healings.policy("steps: [{evict: {}}]").getSpec()))
        .contains("create pods/eviction");
  }

  /** A client that can only create objects of one type. */
  private static <T> KubernetesClient answering(Class<T> type, UnaryOperator<T> create) {
    return proxy(
        KubernetesClient.class,
        client -> proxy(NamespaceableResource.class, call -> create.apply(type.cast(client[0]))));
  }

  private static <T> T proxy(Class<T> type, Function<Object[], Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answer.apply(arguments)));
  }
}
