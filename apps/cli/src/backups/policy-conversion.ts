import { dayOf, nameExecutors, type ClientContext, type OwnPolicy } from '@wardkeep/client/internal';
import {
  EMPTY_PLAN,
  withOwnerContact,
  type FederationId,
  type InheritancePolicy,
  type PathHeader,
  type Plan,
  type RecoveryPolicy,
} from '@wardkeep/protocol/internal';
import { formatDuration } from '../terminal/time.js';
import type { PolicyFile } from './policy-file.js';

/** A policy file merged with the previous policy. */
interface ResolvedPolicy {
  /** Undefined if the file omits the section. */
  readonly recovery: RecoveryPolicy | undefined;
  readonly inheritance: InheritancePolicy | undefined;
  readonly plan: Plan;
}

/**
 * Converts a policy file to the protocol's types. Costs one Argon2id call per new executor.
 *
 * @param before - the previous policy; supplies whatever the file omits
 * @throws ProtocolError as `nameExecutors`
 */
export async function resolvePolicy(
  context: ClientContext,
  { heirs, recovery, ...told }: PolicyFile,
  { before, federationId }: { readonly before: OwnPolicy | null; readonly federationId?: FederationId },
): Promise<ResolvedPolicy> {
  const plan = before?.plan ?? EMPTY_PLAN;
  const { owner } = told.owner === undefined ? plan : withOwnerContact(plan, told.owner);
  const { informed = plan.informed, facts = plan.facts, instruction = plan.instruction } = told;
  const named = heirs === undefined ? null : await nameThem(heirs);
  return {
    recovery: recovery === undefined ? undefined : recoveryOf(recovery),
    inheritance: heirs === undefined || named === null ? undefined : inheritanceOf(heirs, named.named),
    plan: { owner, informed, executors: named?.told ?? plan.executors, facts, instruction },
  };

  function nameThem({ executors }: NonNullable<PolicyFile['heirs']>) {
    const people = executors.map(({ contact, mail, language, guardian: guardianIndex, ...identity }) => {
      return { identity, contact, mail, language, guardianIndex };
    });
    return nameExecutors(context, people, { before: plan, ...(federationId === undefined ? {} : { federationId }) });
  }
}

const recoveryOf = ({ waiting, approvals, heirs }: NonNullable<PolicyFile['recovery']>): RecoveryPolicy => ({
  ...(waiting === undefined ? {} : { delaySeconds: waiting }),
  ...(approvals === undefined ? {} : { approvals }),
  ...(heirs ? {} : { heirs: false }),
});

function inheritanceOf(
  { namesNobody, together, standIn, papers, waiting, silence, notBefore, approvals }: NonNullable<PolicyFile['heirs']>,
  executors: InheritancePolicy['executors'],
): InheritancePolicy {
  return {
    ...(waiting === undefined ? {} : { waitingSeconds: waiting }),
    ...(approvals === undefined ? {} : { approvals }),
    executors,
    ...(namesNobody && { namesNobody }),
    together,
    standIn,
    papers,
    notBefore,
    silenceSeconds: silence,
  };
}

/** Converts a policy back into a policy file. */
export function policyFileOf({ paths, plan }: OwnPolicy, unlock: PathHeader['unlock'] | undefined): object {
  const { recovery, inheritance } = paths;
  const { owner, informed, facts, instruction, executors = [] } = plan ?? {};
  return {
    ...(inheritance === undefined
      ? {}
      : {
          heirs: {
            unlock,
            executors: inheritance.executors.flatMap(({ digest, guardianIndex: guardian }) => {
              const told = executors.find((each) => each.digest === digest);
              if (told === undefined) return [];
              const { identity, contact, mail, language } = told;
              return [{ ...identity, contact, mail, language, guardian }];
            }),
            ...(inheritance.namesNobody && { namesNobody: true }),
            together: inheritance.together,
            standIn: inheritance.standIn,
            papers: inheritance.papers,
            waiting: lengthOf(inheritance.waitingSeconds),
            silence: formatDuration(inheritance.silenceSeconds),
            notBefore: inheritance.notBefore === null ? null : dayOf(inheritance.notBefore),
            approvals: inheritance.approvals,
          },
        }),
    ...(recovery === undefined
      ? {}
      : {
          recovery: {
            waiting: lengthOf(recovery.delaySeconds),
            approvals: recovery.approvals,
            heirs: recovery.heirs ?? true,
          },
        }),
    owner,
    informed,
    facts,
    instruction,
  };
}

const lengthOf = (seconds: number | undefined): string | undefined =>
  seconds === undefined ? undefined : formatDuration(seconds);
