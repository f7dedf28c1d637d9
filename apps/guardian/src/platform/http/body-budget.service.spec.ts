import { EventEmitter } from 'node:events';
import { describe, expect, it } from '@jest/globals';
import { BodyBudgetService, type BodyPool } from './body-budget.service.js';

const MEBIBYTE = 1024 * 1024;
const STRANGER = '192.0.2.1';
const overloaded = expect.objectContaining({ code: 'OVERLOADED', status: 503, extras: { retryAfter: 5 } });

const setUp = () => {
  const budget = new BodyBudgetService({ file: { loopbackRateFactor: 2 } } as never);
  /** Starts a body, and returns functions that charge bytes to it and end it. */
  const open = (address = STRANGER, pool: BodyPool = 'anonymous') => {
    const response = new EventEmitter();
    const charge = budget.open(pool, address, response as never);
    return { charge, end: () => response.emit('close') };
  };
  const fill = () => {
    for (let at = 1; at <= 4; at++) open(`198.51.100.${String(at)}`).charge(32 * MEBIBYTE);
  };
  return { open, fill };
};

describe('when request bodies exceed the memory budget', () => {
  it('throws OVERLOADED to anonymous clients, but accepts small bodies and those of peers', () => {
    const { open, fill } = setUp();
    fill();
    const one = open();
    one.charge(16 * 1024);
    expect(() => one.charge(MEBIBYTE)).toThrow(overloaded);
    open('203.0.113.1', 'known').charge(20 * MEBIBYTE);
    expect(() => open('203.0.113.1', 'known').charge(60 * MEBIBYTE)).toThrow(overloaded);
  });

  it('throws OVERLOADED only to an address that exceeds its share', () => {
    const { open } = setUp();
    const first = open();
    first.charge(30 * MEBIBYTE);
    expect(() => open().charge(10 * MEBIBYTE)).toThrow(overloaded);
    open('192.0.2.2').charge(10 * MEBIBYTE);
    first.end();
    open().charge(10 * MEBIBYTE);
    open('127.0.0.1').charge(60 * MEBIBYTE);
  });

  it('frees the budget when a request ends, including rejected chunks', () => {
    const { open } = setUp();
    for (let at = 0; at < 10; at++) {
      const body = open();
      body.charge(30 * MEBIBYTE);
      expect(() => body.charge(30 * MEBIBYTE)).toThrow(overloaded);
      body.end();
    }
    open().charge(36 * MEBIBYTE);
  });
});
