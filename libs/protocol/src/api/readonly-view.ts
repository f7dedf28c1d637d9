/** A deeply read-only view of a parsed response. */
export type ReadonlyView<T> = T extends readonly (infer Item)[]
  ? readonly ReadonlyView<Item>[]
  : T extends object
    ? { readonly [Key in keyof T]: ReadonlyView<T[Key]> }
    : T;
