import { useQuery } from '@tanstack/react-query';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { isReviewDue } from '@wardkeep/client/internal';
import { useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { kitNeedOf } from '../../kit/kit-need.js';
import { pushQuery } from '../../offline-copy/push-query.js';
import { useEvictable } from '../../shell/storage-warning.js';
import { unsavedRole } from '../../shell/stored-keys.js';
import { useSavedKeys } from '../../shell/use-saved-keys.js';
import { nameChangesIn } from '../name-changes.js';
import { isRehearsalDue } from '../rehearsal/rehearsal-link.js';
import { changesAmong } from '../unfinished-changes.js';
import { useCheckUp } from '../use-check-up.js';
import { isWarned, warningStateOf } from '../warning-state.js';
import { orderSteps, type Step, type StepKind } from './choose-step.js';
import { useDeathReport } from './death-report.js';
import { isCurrent, type Item } from './item-state.js';

export interface Listed {
  readonly federation: FederationView;
  readonly overview: DeviceOverview;
  readonly items: readonly Item[];
}

export interface NextStep {
  readonly step: Step | undefined;
  /** Number of steps that are due but not shown. */
  readonly waiting: number;
  /** Whether she has finished the step, which stays to show its result. */
  readonly isDone: boolean;
  /** Keeps the step on screen once she has begun it, whatever later check-ups find. */
  readonly hold: () => void;
  readonly showAnother: () => void;
}

/** The steps that are done on this page, and then show their result. */
const IN_PLACE: ReadonlySet<StepKind> = new Set(['checkIn', 'mail', 'keyFile', 'push']);

/** The steps that she can put off for one visit only, because papers, heirs or waiting periods depend on them. */
const PRESSING: ReadonlySet<StepKind> = new Set(['name', 'moved', 'checkIn', 'change']);

const keyOf = (kind: StepKind): string => `wardkeep-postponed-${kind}`;

const hasAddressToConfirm = ({ backup, health }: Item): boolean =>
  ['unconfirmed', 'fromContact'].includes(warningStateOf(backup, health));

function lacksWarnings({ backup, health, state }: Item): boolean {
  const warnings = warningStateOf(backup, health);
  return warnings === 'unknown' ? state === 'held' : !isWarned(warnings);
}

function useDueSteps(
  { federation: { federationId, moved }, overview, items }: Listed,
  postponedAt: (kind: StepKind) => number | null,
): readonly Step[] {
  const now = useNow(60_000);
  const { checkUp } = useCheckUp(federationId);
  // The alarm then has the check-in.
  const isReportedDead = useDeathReport(checkUp.data);
  const [saved] = useSavedKeys();
  const isEvictable = useEvictable(true);
  const push = useQuery(pushQuery);
  const name = nameChangesIn(overview.backups, federationId, now).length > 0;
  if (checkUp.data === undefined && !checkUp.isFetched) return orderSteps({ name }, postponedAt, now);
  const current = items.filter((item) => isCurrent(item) && item.backup.doubt === undefined);
  const backups = current.map(({ backup }) => backup);
  // Steps for the whole device are shown with one federation only.
  const isFirst = overview.backups[0]?.federationId === federationId;
  const due = {
    name,
    moved: moved !== undefined,
    checkIn: !isReportedDead && backups.some((backup) => isReviewDue(backup, now)),
    change: changesAmong(overview, backups, federationId).length > 0,
    kit: backups.find((backup) => kitNeedOf(backup) === 'outdated'),
    mail: current.find(hasAddressToConfirm)?.backup,
    keyFile: isFirst && isEvictable && unsavedRole(overview, saved) !== null,
    warnings: current.find((item) => lacksWarnings(item) && !hasAddressToConfirm(item))?.backup,
    rehearsal: backups.find((backup) => isRehearsalDue(backup, now)),
    push: isFirst && (push.isError || push.data === 'off'),
    quantum: backups.find(({ postQuantum }) => postQuantum === 'renewable'),
  };
  return orderSteps(due, postponedAt, now);
}

/** @param isAlarmed - something on the page is urgent, so routine steps wait until she asks for them */
export function useNextStep(listed: Listed, isAlarmed: boolean): NextStep {
  const [postponed, setPostponed] = useState<Partial<Record<StepKind, number>>>({});
  const postponedAt = (kind: StepKind): number | null =>
    postponed[kind] ?? (Number(localStorage.getItem(keyOf(kind))) || null);
  const steps = useDueSteps(listed, postponedAt);
  const [{ held, isAsked }, setChoice] = useState<{ held?: Step; isAsked?: true }>({});
  // Each renewal under a new name returns to this page for the next item.
  const step = held ?? steps.find(({ kind }) => !isAlarmed || isAsked === true || kind === 'name');
  const others = steps.filter(({ kind, backupId }) => kind !== step?.kind || backupId !== step.backupId);
  const isDone = step !== undefined && others.length === steps.length;
  return {
    step,
    waiting: others.length,
    isDone,
    hold: () => {
      if (step !== undefined && IN_PLACE.has(step.kind)) setChoice({ held: step });
    },
    showAnother: () => {
      if (step !== undefined && !isDone) {
        // Later than every other, even if the clock was set back.
        const at = Math.max(Date.now(), ...others.map(({ kind }) => (postponedAt(kind) ?? 0) + 1));
        setPostponed({ ...postponed, [step.kind]: at });
        if (!PRESSING.has(step.kind)) localStorage.setItem(keyOf(step.kind), String(at));
      }
      setChoice({ isAsked: true });
    },
  };
}
