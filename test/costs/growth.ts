import { settle } from '../interruptions/owner.js';
import type { Federation } from '../simulation/world/federation.js';
import { Collector } from './collector.js';
import type { Operation } from './growth-stories.js';
import { Line } from './line.js';
import { installMeter, measure, type Work } from './meter.js';

/** Plays a story for an owner of 20 items and for one of 2, and returns the work of each operation by its name. */
export const measureGrowth = (story: readonly Operation[]) => async (federation: Federation) => {
  installMeter();
  const line = new Line(federation);
  const playWith = async (count: number): Promise<Work[]> => {
    const [owner, works] = [new Collector(federation, line, count), [] as Work[]];
    for (const operation of story) {
      await operation.before?.(owner);
      await settle();
      works.push(await measure(line, () => operation.run(owner)));
    }
    return works;
  };
  const [many, few] = [await playWith(20), await playWith(2)];
  return story.map(({ name }, at) => ({ name, few: few[at]!, many: many[at]! }));
};
