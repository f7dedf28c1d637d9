import { Alert, Button, Checkbox, Stack, Text } from '@mantine/core';
import type { FederationStatus, NewInstanceView } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { useFederation } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { guardianName } from './find-self.js';
import { PeerAddressForm } from './peer-address-form.js';

const PAGES_WITH_NOTICE = new Set(['/federation', '/conditions', '/members', '/backup-health', '/first-run']);

interface Props {
  readonly status: FederationStatus;
  readonly isAdmin: boolean;
}

/** Explains why a restored, rolled-back or superseded node is not ready, and what an admin can do. */
export function RollbackNotice({ status, isAdmin }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const { putBack, superseded, outdatedKeysEpoch } = status;
  if (outdatedKeysEpoch !== undefined) {
    return (
      <Alert color="red" icon={<Icon name="warning" />} title={titleOf(status, t)} role="alert">
        <Text size="sm">{t('putBack.outdatedText')}</Text>
        {isAdmin ? <Link to="/share-files">{t('putBack.toRestore')}</Link> : null}
      </Alert>
    );
  }
  if (putBack === null && !superseded) return null;
  return (
    <Alert color="red" icon={<Icon name="warning" />} title={titleOf(status, t)} role="alert">
      <Stack gap="xs">
        {putBack === null ? (
          <Text size="sm">{t('putBack.supersededText')}</Text>
        ) : (
          <Progress putBack={putBack} status={status} isAdmin={isAdmin} />
        )}
        {isAdmin ? (
          <ClaimForm isSuperseded={superseded} mustDeclare={putBack?.needsDeclaration === true} />
        ) : (
          <Text size="sm">{t('putBack.onlyAdmin')}</Text>
        )}
      </Stack>
    </Alert>
  );
}

type Translate = ReturnType<typeof useTranslation>['t'];

/** Whether {@link RollbackNotice} explains why the node is not ready. */
export const isExplained = ({ putBack, superseded, outdatedKeysEpoch }: FederationStatus): boolean =>
  putBack !== null || superseded || outdatedKeysEpoch !== undefined;

function titleOf({ putBack, outdatedKeysEpoch }: FederationStatus, t: Translate): string {
  if (outdatedKeysEpoch !== undefined) return t('putBack.outdatedTitle');
  if (putBack === null) return t('putBack.supersededTitle');
  return t(putBack.isRestored ? 'putBack.restoredTitle' : 'putBack.title');
}

function Progress({ putBack, status, isAdmin }: Props & { readonly putBack: NewInstanceView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { config, peers } = status;
  const { alsoWaiting = [], needsDeclaration = false } = putBack;
  const silent = putBack.missing.filter((index) =>
    peers.some(
      (peer) =>
        peer.index === index && peer.problem !== null && (peer.reachable !== true || !alsoWaiting.includes(index)),
    ),
  );
  const naming = (indexes: readonly number[]) => ({
    names: format.list(indexes.map((index) => guardianName(config?.guardians ?? [], index))),
    count: indexes.length,
  });
  return (
    <>
      <Text size="sm">{t('putBack.text')}</Text>
      {putBack.isRestored ? null : <Text size="sm">{t('putBack.unexpected')}</Text>}
      <Text size="sm">{t('putBack.acknowledged', { count: putBack.acknowledged.length, needed: putBack.needed })}</Text>
      {alsoWaiting.length === 0 ? null : <Text size="sm">{t('putBack.alsoWaiting', naming(alsoWaiting))}</Text>}
      {silent.length === 0 || needsDeclaration ? null : (
        <>
          <Text size="sm">{t('putBack.missing', naming(silent))}</Text>
          {isAdmin && config !== null ? <PeerAddressForm quorum={config.approvalThreshold} /> : null}
          {isAdmin && putBack.generation !== null ? <Text size="sm">{t('putBack.goneForGood')}</Text> : null}
        </>
      )}
      {putBack.isSplit ? <Text size="sm">{t('putBack.split')}</Text> : null}
    </>
  );
}

/** For a node that cannot resume automatically. It opens by itself once only the declaration can help. */
function ClaimForm({ isSuperseded, mustDeclare }: { isSuperseded: boolean; mustDeclare: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const [formerDestroyed, setFormerDestroyed] = useState(false);
  const claim = useAction('claimInstance', {
    refetch: ['federation'],
    done: t('putBack.claimed'),
  });
  if (!isOpen && !mustDeclare) {
    return (
      <div>
        <Button size="sm" variant="default" onClick={() => setOpen(true)}>
          {t(isSuperseded ? 'putBack.goOnHere' : 'putBack.doesNotGoOn')}
        </Button>
      </div>
    );
  }
  return (
    <>
      <Text size="sm">{t(mustDeclare ? 'putBack.declareText' : 'putBack.claimText')}</Text>
      <Checkbox
        label={t('putBack.formerDestroyed')}
        description={t('putBack.formerDestroyedText')}
        checked={formerDestroyed}
        onChange={(event) => setFormerDestroyed(event.currentTarget.checked)}
      />
      <div>
        <Button
          size="sm"
          disabled={mustDeclare && !formerDestroyed}
          loading={claim.isPending}
          onClick={() => claim.mutate({ body: { formerDestroyed } })}
        >
          {t('putBack.claim')}
        </Button>
      </div>
      <ErrorNotice error={claim.error} />
    </>
  );
}

/** Shown on every other page, so that operators do not first learn of the problem from a rejected vote. */
export function RollbackBanner(): React.JSX.Element | null {
  const { t } = useTranslation();
  const status = useFederation().data;
  const isHere = PAGES_WITH_NOTICE.has(useLocation().pathname);
  if (isHere || status === undefined || !isExplained(status)) return null;
  return (
    <Alert color="red" mb="md" icon={<Icon name="warning" />} title={titleOf(status, t)} role="alert">
      <Text size="sm">{t('putBack.elsewhere')}</Text>
      <Link to="/federation">{t('putBack.toFederation')}</Link>
    </Alert>
  );
}
