package io.kserf.simulation;

import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of tasks, ordered by time and then by insertion, implemented as a 4-ary heap.
 * The times are kept in a separate array, because most tasks are not in the CPU cache, and a large
 * simulation would otherwise spend much of its time loading them.
 */
final class TaskHeap {
  /** What {@link #firstAt()} returns if the heap is empty. */
  static final long NEVER = Long.MAX_VALUE;

  private @Nullable Task[] tasks = new Task[1024];
  private long[] times = new long[1024];
  private int size;

  /** When the first task is due. */
  long firstAt() {
    return size == 0 ? NEVER : times[0];
  }

  /** Whether this heap's first task comes before the other's. */
  boolean isBefore(TaskHeap other) {
    long at = firstAt();
    long otherAt = other.firstAt();
    return at < otherAt
        || (at == otherAt && size > 0 && other.size > 0 && taskAt(0).order < other.taskAt(0).order);
  }

  void add(long at, Task task) {
    if (size == tasks.length) {
      tasks = Arrays.copyOf(tasks, 2 * size);
      times = Arrays.copyOf(times, 2 * size);
    }
    int hole = size++;
    while (hole > 0) {
      int parent = (hole - 1) >> 2;
      if (!isBefore(at, task, parent)) {
        break;
      }
      move(parent, hole);
      hole = parent;
    }
    put(at, task, hole);
  }

  /** Removes the first task; the heap must not be empty. */
  Task removeFirst() {
    Task removed = taskAt(0);
    Task last = taskAt(--size);
    long at = times[size];
    tasks[size] = null;
    if (size == 0) {
      return removed;
    }
    int hole = 0;
    for (int child = 1; child < size; child = 4 * hole + 1) {
      int first = child;
      for (int i = child + 1; i < Math.min(child + 4, size); i++) {
        if (isBefore(times[i], taskAt(i), first)) {
          first = i;
        }
      }
      if (isBefore(at, last, first)) {
        break;
      }
      move(first, hole);
      hole = first;
    }
    put(at, last, hole);
    return removed;
  }

  /** Removes all tasks, in no particular order. */
  void drain(BiConsumer<Long, Task> to) {
    Task[] all = Arrays.stream(tasks, 0, size).toArray(Task[]::new);
    long[] due = Arrays.copyOf(times, size);
    Arrays.fill(tasks, 0, size, null);
    size = 0;
    for (int i = 0; i < all.length; i++) {
      to.accept(due[i], all[i]);
    }
  }

  private boolean isBefore(long at, Task task, int other) {
    return at < times[other] || (at == times[other] && task.order < taskAt(other).order);
  }

  private void move(int from, int to) {
    put(times[from], taskAt(from), to);
  }

  private void put(long at, Task task, int position) {
    times[position] = at;
    tasks[position] = task;
  }

  @SuppressWarnings("NullAway") // Entries below the size are never null.
  private Task taskAt(int position) {
    return tasks[position];
  }

  /** A task that runs once. */
  static final class Task implements ScheduledTask {
    private final long order;
    private final Object owner;
    private @Nullable Runnable task;

    Task(long order, Object owner, Runnable task) {
      this.order = order;
      this.owner = owner;
      this.task = task;
    }

    boolean isOf(Object other) {
      return owner == other;
    }

    void run() {
      Runnable due = task;
      task = null;
      if (due != null) {
        due.run();
      }
    }

    // The task stays in the heap until it is due, which is cheaper than finding and removing it.
    @Override
    public void cancel() {
      task = null;
    }
  }
}
