import type { Section } from '../frame/section.js';
import { measureSize } from './measure-size.js';

const FIVE = { guardians: 5, goals: { enrolment: { atMost: 1.2 }, recovery: { atMost: 1.35 } } };

/** Latency of enrolment and recovery at 3-of-5, relative to their Argon2id calls, also with joining and rotation. */
export const enrolment: Section = {
  name: 'enrolment',
  measure: ({ quick, say }) => measureSize({ ...FIVE, rounds: quick ? 2 : 7, isFull: true }, say),
};

/** Latency at 8-of-15. All nodes share the cores of one machine. */
export const fifteenGuardians: Section = {
  name: 'guardians-15',
  measure: ({ quick, say }) =>
    measureSize({ guardians: 15, rounds: quick ? 1 : 3, goals: { recovery: { atMost: 2.5 } }, isFull: false }, say),
};

/** Latency in the largest federation, 26-of-50. */
export const fiftyGuardians: Section = {
  name: 'guardians-50',
  measure: ({ say }) => measureSize({ guardians: 50, rounds: 1, goals: {}, isFull: false }, say),
};
