package io.kserf.operator.kubernetes;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps the failures of a {@link BackgroundValue}. */
public final class RecordingListener implements BackgroundValue.Listener {
  public final List<String> failures = new CopyOnWriteArrayList<>();

  @Override
  public void onChange() {}

  @Override
  public void onFailure(String reason) {
    failures.add(reason);
  }
}
