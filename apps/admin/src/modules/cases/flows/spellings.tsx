/** Other spellings of a name. The node compares exactly, so a spelling counts only once the guardian has ticked it. */
import { Checkbox, Stack, Text } from '@mantine/core';
import { type CaseView, inClaimedSpelling, spellingsOfDeceased, type TypedMeeting } from '@wardkeep/operator';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { PublicWords, useNow, ErrorNotice } from '@wardkeep/ui';
import { useState, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useCase } from '../../../api/queries.js';
import { AtStake } from '../backup-evidence.js';
import { type GroundsDraft, groundsOffer, hasGround, NO_GROUNDS, partsOfGrounds } from '../by-name/grounds-draft.js';
import { GroundsFields } from '../by-name/grounds-fields.js';
import { CaseWarnings } from '../case-warnings.js';
import { isNameOnGrounds, type Meeting, withGrounds } from './matching.js';

const nameOf = ({ givenNames, surname }: IdentityInput): string => `${givenNames} ${surname}`.trim();

function useTicks() {
  const [ticked, setTicked] = useState<Readonly<Record<string, boolean>>>({});
  const isTicked = (key: string): boolean => ticked[key] === true;
  const tick = (key: string, text: string, identity: IdentityInput): React.JSX.Element => (
    <Checkbox
      key={key}
      label={
        <>
          <span>{text}</span> <bdi translate="no">{nameOf(identity)}</bdi>
        </>
      }
      checked={isTicked(key)}
      onChange={(event) => setTicked({ ...ticked, [key]: event.currentTarget.checked })}
    />
  );
  return { isTicked, tick };
}

/** Asks whether the claim's spelling is the name that the guardian typed, if the two differ. */
export function useClaimedSpelling<Met extends TypedMeeting>(caseView: CaseView, typed: Met) {
  const { t } = useTranslation();
  const { isTicked, tick } = useTicks();
  const claimed = caseView.heirs === null ? caseView.identity : caseView.heirs.claimant;
  const respelled = inClaimedSpelling(typed, claimed, useNow());
  if (claimed === null || respelled === typed) return { body: typed, isAnswered: true, field: null };
  const isAnswered = isTicked(caseView.claimId);
  return {
    body: isAnswered ? respelled : typed,
    isAnswered,
    field: tick(caseView.claimId, t('spellings.same'), claimed),
  };
}

/** Offers the claim's spellings of the deceased, and returns the names to confirm. */
export function useDeceasedSpellings(caseView: CaseView, typed: readonly IdentityInput[]) {
  const { t } = useTranslation();
  const { isTicked, tick } = useTicks();
  const { kept, offered } = spellingsOfDeceased(caseView, typed, useNow());
  return {
    names: [...kept, ...offered.filter((name) => isTicked(nameOf(name)))],
    fields: offered.map((name) => tick(nameOf(name), t('spellings.same'), name)),
  };
}

/** Another case may have a veto or a rejection that this one lacks. */
function AfterWarnings(props: { readonly claimId: string; readonly children: ReactNode }): React.JSX.Element {
  const { data, error } = useCase(props.claimId);
  if (data === undefined) return <ErrorNotice error={error} />;
  return (
    <>
      <CaseWarnings caseView={data} />
      <AtStake caseView={data} />
      {props.children}
    </>
  );
}

/** The backup may be under another spelling than the one whose case the guardian has opened. */
function SpellingGrounds(props: {
  readonly claimId: string;
  readonly identity: IdentityInput;
  readonly provesName: boolean;
  readonly error: Error | null;
  readonly value: GroundsDraft;
  readonly onChange: (value: GroundsDraft) => void;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const { data, error } = useCase(props.claimId);
  if (data === undefined) return <ErrorNotice error={error} />;
  const offer = groundsOffer(data, props.provesName);
  if (offer === null) return null;
  return (
    <>
      <Text fw={600}>
        <span>{t('spellings.backup')}</span> <bdi translate="no">{nameOf(props.identity)}</bdi>
      </Text>
      <GroundsFields
        caseView={data}
        offer={{ ...offer, asksLoss: true }}
        error={props.error}
        value={props.value}
        onChange={props.onChange}
      />
    </>
  );
}

/** Offers to approve other recoveries in this meeting. Anyone can open one, so the claimant must read the words of each. */
export function useSharedMeeting({ otherSpellings }: CaseView, typed: TypedMeeting & Meeting) {
  const { t } = useTranslation();
  const { isTicked, tick } = useTicks();
  const now = useNow();
  const [drafts, setDrafts] = useState<Readonly<Record<string, GroundsDraft>>>({});
  const ticked = otherSpellings
    .filter(({ claimId }) => isTicked(claimId))
    .map((each) => ({ ...each, draft: drafts[each.claimId] ?? NO_GROUNDS }));
  const provesName = isNameOnGrounds(typed);
  const parts = ticked.flatMap(({ draft }) =>
    Object.entries({ ground: !provesName || hasGround(draft), ...partsOfGrounds(draft, true) }),
  );
  return {
    approvals: ticked.map(({ claimId, identity, draft }) => ({
      claimId,
      body: { decision: 'approve', ...withGrounds(inClaimedSpelling(typed, identity, now), draft) },
    })),
    /** The parts that the other claims' matches lack. */
    missing: Object.fromEntries(parts.filter(([, isThere]) => !isThere)),
    grounds: (error: Error | null) =>
      ticked.map(({ claimId, identity, draft }) => (
        <SpellingGrounds
          key={claimId}
          claimId={claimId}
          identity={identity}
          provesName={provesName}
          error={error}
          value={draft}
          onChange={(changed) => setDrafts({ ...drafts, [claimId]: changed })}
        />
      )),
    fields: otherSpellings.map(({ claimId, identity, words }) => (
      <Stack key={claimId} gap="xs" className="ward-card">
        <Text fw={600}>{t('spellings.words')}</Text>
        <PublicWords kind="verification" words={words} label={t('spellings.words')} />
        <AfterWarnings claimId={claimId}>{tick(claimId, t('spellings.also'), identity)}</AfterWarnings>
      </Stack>
    )),
  };
}
