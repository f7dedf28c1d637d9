/** The part of `AbortController` that the client uses. React Native's own has no reasons and no `AbortSignal.any`. */
type Listener = () => void;

/** The members common to all abort signals. */
export interface AnySignal {
  readonly aborted: boolean;
  readonly reason?: unknown;
  addEventListener(type: 'abort', listener: Listener): void;
  removeEventListener(type: 'abort', listener: Listener): void;
}

const listeners = new WeakMap<AnySignal, Set<Listener>>();

export class AbortSignal implements AnySignal {
  aborted = false;
  reason: unknown = undefined;

  static any(sources: readonly AnySignal[]): AbortSignal {
    const controller = new AbortController();
    const follow = (): void => {
      const aborted = sources.find((source) => source.aborted);
      if (aborted === undefined) return;
      for (const source of sources) source.removeEventListener('abort', follow);
      controller.abort(aborted.reason);
    };
    for (const source of sources) source.addEventListener('abort', follow);
    follow();
    return controller.signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  addEventListener(_type: 'abort', listener: Listener): void {
    listeners.get(this)?.add(listener);
  }

  removeEventListener(_type: 'abort', listener: Listener): void {
    listeners.get(this)?.delete(listener);
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  constructor() {
    listeners.set(this.signal, new Set());
  }

  abort(reason?: unknown): void {
    const { signal } = this;
    if (signal.aborted) return;
    signal.aborted = true;
    signal.reason = reason ?? Object.assign(new Error('the operation was aborted'), { name: 'AbortError' });
    for (const listener of listeners.get(signal) ?? []) listener();
    listeners.delete(signal);
  }
}
