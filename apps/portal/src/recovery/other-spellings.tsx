import { Button, Checkbox, Stack, Text } from '@mantine/core';
import type { ClaimOverview } from '@wardkeep/client/browser';
import { type IdentityInput, normalizeIdentity, otherSpellings, isClosedStatus } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, PublicWords, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { useTask } from '../device/use-task.js';
import { claimStage, type ClaimStage, lastKnownStage } from './claim-stage.js';
import { claimsBeside, openSpellings } from './spellings.js';
import { useClaimStatus } from './use-claim-status.js';
import { fullName } from '../shell/full-name.js';

function Name({ identity }: { readonly identity: IdentityInput }): React.JSX.Element {
  return (
    <Text component="span" display="block" fw={600} translate="no">
      <bdi>{fullName(identity)}</bdi>
    </Text>
  );
}

/** Offers to claim under further spellings, if the name has any. */
export function SpellingsOffer(props: {
  readonly spellings: readonly IdentityInput[];
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  if (props.spellings.length === 0) return null;
  return (
    <Stack gap="xs">
      <Checkbox
        label={t('spellings.offer')}
        description={t('spellings.why')}
        checked={props.checked}
        onChange={(event) => props.onChange(event.currentTarget.checked)}
      />
      {props.spellings.map((identity, at) => (
        <Name key={at} identity={identity} />
      ))}
    </Stack>
  );
}

/** @param isHereEmpty - whether the claim on screen has found nothing */
function ClaimBeside({
  claim,
  isHereEmpty,
}: {
  readonly claim: ClaimOverview;
  readonly isHereEmpty: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const task = useTask();
  const { status } = useClaimStatus(claim.claimId, true);
  const report = status.data;
  const stage = report === undefined ? lastKnownStage(claim.status) : claimStage(report);
  const isFound = report !== undefined && (report.backups.length > 0 || report.wills !== undefined);
  if (isHereEmpty && isFound && !isClosedStatus(report.status))
    return <Navigate replace to={`/claims/${claim.claimId}`} />;
  return (
    <Stack gap="xs">
      {claim.sent === null ? null : <Name identity={claim.sent.identity} />}
      {stage === 'votes' ? (
        <>
          <Text>{t('spellings.words')}</Text>
          <PublicWords kind="verification" words={claim.words} label={t('spellings.words')} />
        </>
      ) : (
        <Text role="status">{t(isFound ? 'spellings.found' : `claim.titles.${stage}`)}</Text>
      )}
      <ErrorNotice error={task.error} />
      {stage === 'nothing-found' ? (
        <Button
          variant="default"
          loading={task.isRunning}
          onClick={() =>
            void task.run(async (client) => {
              await client.withdrawClaim(claim.claimId);
            })
          }
        >
          {t('spellings.end')}
        </Button>
      ) : (
        <Button variant={isFound ? 'filled' : 'subtle'} component={Link} to={`/claims/${claim.claimId}`}>
          {t('spellings.go')}
        </Button>
      )}
    </Stack>
  );
}

/** The recoveries that share this one's meetings, and the spellings that have none yet. */
export function OtherSpellings(props: {
  readonly claim: ClaimOverview;
  readonly claims: readonly ClaimOverview[];
  readonly stage: ClaimStage;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const task = useTask();
  const { sent, federationId, openedAt } = props.claim;
  if (sent === null) return null;
  const beside = claimsBeside(props.claim, props.claims);
  const keyOf = (identity: IdentityInput): string => normalizeIdentity(identity, openedAt).canonical;
  const claimed = beside.map((other) => other.sent && keyOf(other.sent.identity));
  const mayAdd = props.stage === 'votes' || props.stage === 'nothing-found';
  const untried = mayAdd
    ? otherSpellings(sent.identity, openedAt).filter((each) => !claimed.includes(keyOf(each)))
    : [];
  if (beside.length + untried.length === 0) return null;
  const open = (identity: IdentityInput): void =>
    void task.run(() => openSpellings([identity], { federationId, contact: sent.contact }));
  return (
    <SectionCard title={t('spellings.title')}>
      <Hint>{t('spellings.why')}</Hint>
      {beside.map((other) => (
        <ClaimBeside key={other.claimId} claim={other} isHereEmpty={props.stage === 'nothing-found'} />
      ))}
      <ErrorNotice error={task.error} />
      {untried.length === 0 ? null : (
        <details className="ward-details" open={beside.length === 0}>
          <summary>{t('spellings.untried')}</summary>
          {untried.map((identity) => (
            <Stack key={keyOf(identity)} gap="xs" mb="sm">
              <Name identity={identity} />
              <Button variant="default" loading={task.isRunning} onClick={() => open(identity)}>
                {t('spellings.add')}
              </Button>
            </Stack>
          ))}
        </details>
      )}
    </SectionCard>
  );
}
