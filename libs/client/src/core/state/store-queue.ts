/** Creates a function that runs work one call at a time for each store. A failed call does not stop later ones. */
export function createStoreQueue(): <T>(store: object, work: () => Promise<T>) => Promise<T> {
  const lastCalls = new WeakMap<object, Promise<void>>();
  // The result may hold secrets, and the error belongs to the caller.
  const forget = (): void => undefined;
  return (store, work) => {
    const call = (lastCalls.get(store) ?? Promise.resolve()).then(work);
    lastCalls.set(store, call.then(forget, forget));
    return call;
  };
}
