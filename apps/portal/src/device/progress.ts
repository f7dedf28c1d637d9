import type { ProgressEvent, ProgressStep } from '@wardkeep/client/internal';

type Answer = Extract<ProgressEvent, { state: 'answered' }>['outcome'] | 'renewing' | 'busy';

export interface Progress {
  readonly step: ProgressStep | null;
  /** Outcomes of the current step by guardian index. Omits an invite's nodes, whose index is not known yet. */
  readonly answers: ReadonlyMap<number, Answer>;
  /** The guardians who have too many requests and will be asked again, an invite's nodes included. */
  readonly crowded?: readonly number[];
  /** Set while the current step sends or receives a large payload. */
  readonly transfer?: { readonly doneBytes: number; readonly totalBytes: number };
}

export const NO_PROGRESS: Progress = Object.freeze({ step: null, answers: new Map<number, Answer>() });

/** Steps that contact each guardian. Other steps keep the previous outcomes on screen. */
const ASKING = new Set<ProgressStep>([
  'stage',
  'commit',
  'check-up',
  'carry',
  'open-claim',
  'send-evidence',
  'query-claim',
  'ticket',
  'evaluate',
  'release',
]);

export function advance(progress: Progress, event: ProgressEvent): Progress {
  if (event.state === 'begun') {
    return { step: event.step, answers: ASKING.has(event.step) ? new Map() : progress.answers };
  }
  if (event.state === 'transferring' && event.step === progress.step) return { ...progress, transfer: event };
  if (!('index' in event)) return progress;
  const next = withCrowded(progress, event.index, event.state === 'waiting');
  if (event.index <= 0 || event.step !== progress.step || event.state === 'waiting') return next;
  const answer = event.state === 'renewing' ? event.state : event.isBusy ? 'busy' : event.outcome;
  return { ...next, answers: new Map(progress.answers).set(event.index, answer) };
}

function withCrowded(progress: Progress, index: number, isCrowded: boolean): Progress {
  const { crowded = [] } = progress;
  if (crowded.includes(index) === isCrowded) return progress;
  return { ...progress, crowded: isCrowded ? [...crowded, index] : crowded.filter((each) => each !== index) };
}
