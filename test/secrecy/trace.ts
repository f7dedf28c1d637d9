// The record of one life: what could be copied, and how each secret value depends on others.
import type { Form } from './linear.js';

/** Bytes as Latin-1 text, which can be compared and cannot be wiped. */
export type Value = string;
export const valueOf = (bytes: Uint8Array): Value => Buffer.from(bytes).toString('latin1');

/** A computation that whoever has its inputs can repeat or, for a ciphertext, reverse. */
export interface Step {
  readonly name: string;
  readonly inputs: readonly Value[];
  /** How many of the inputs suffice; all by default. */
  readonly threshold?: number;
  /** Has to be found as well. */
  readonly ciphertext?: Value;
  readonly output: Value;
}

export class Trace {
  /** Every request, response and database write, and where it was first seen. */
  readonly material = new Map<Value, string>();
  /** Random bytes, keys derived from them, and shards. Everything else counts as public, the memorable information included. */
  readonly secrets = new Set<Value>();
  readonly steps: Step[] = [];
  /** The random scalars by their number, after the constant 1. */
  readonly randomScalars = [1n];
  readonly scalars = new Map<Value, Form>();
  /** Stands in for the quantum computer. */
  readonly logarithms = new Map<Value, Form>();
  /** In the order in which the guardians were installed. */
  readonly rootKeys = new Set<Value>();
  readonly lookupIds = new Set<Value>();
  readonly seals: {
    readonly type: string;
    readonly isXWing: boolean;
    readonly at: number;
    readonly ciphertext: Value;
  }[] = [];

  observe(source: string, data: string | Uint8Array): void {
    const value = valueOf(typeof data === 'string' ? Buffer.from(data) : data);
    if (!this.material.has(value)) this.material.set(value, source);
  }

  derive(name: string, inputs: readonly Uint8Array[], output: Uint8Array): void {
    this.secrets.add(valueOf(output));
    this.steps.push({ name, inputs: inputs.map(valueOf), output: valueOf(output) });
  }
}
