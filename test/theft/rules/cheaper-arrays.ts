// V8 does not optimise `flatMap`, which the rules use throughout. This loop does the same in a fraction of the time.
Object.defineProperty(Array.prototype, 'flatMap', {
  value<From, To>(this: From[], map: (each: From, at: number, all: From[]) => To | To[]): To[] {
    const found: To[] = [];
    for (let at = 0; at < this.length; at++) {
      const mapped = map(this[at]!, at, this);
      if (Array.isArray(mapped)) for (const each of mapped) found.push(each);
      else found.push(mapped);
    }
    return found;
  },
});
