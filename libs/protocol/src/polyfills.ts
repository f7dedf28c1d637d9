/** Adds the built-ins that the libraries use and Chrome 100 or Safari 15.4 lacks. It replaces none that exists. */

function addMissing(target: object, methods: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(methods)) {
    if (!(name in target)) Object.defineProperty(target, name, { value, writable: true, configurable: true });
  }
}

addMissing(Array.prototype, {
  toSorted<T>(this: readonly T[], compare?: (a: T, b: T) => number): T[] {
    return [...this].sort(compare);
  },
  toReversed<T>(this: readonly T[]): T[] {
    return [...this].reverse();
  },
  with<T>(this: readonly T[], index: number, value: T): T[] {
    const at = index < 0 ? this.length + index : index;
    if (at < 0 || at >= this.length) throw new RangeError('index is outside the array');
    return Object.assign([...this], { [at]: value });
  },
});

addMissing(String.prototype, {
  isWellFormed(this: string): boolean {
    return !/\p{Cs}/u.test(this);
  },
});

addMissing(URL, {
  canParse(url: string, base?: string): boolean {
    try {
      return Boolean(new URL(url, base));
    } catch {
      return false;
    }
  },
});

addMissing(AbortSignal, {
  any(sources: readonly AbortSignal[]): AbortSignal {
    const controller = new AbortController();
    const { signal } = controller;
    for (const source of sources) {
      if (source.aborted) controller.abort(source.reason);
      else source.addEventListener('abort', () => controller.abort(source.reason), { signal });
    }
    return signal;
  },
  timeout(ms: number): AbortSignal {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException('signal timed out', 'TimeoutError')), ms);
    return controller.signal;
  },
});

export {};
