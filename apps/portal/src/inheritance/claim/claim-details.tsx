/** The folded sections of a claim's page. */
import { Button, Stack, Text } from '@mantine/core';
import type { JoinedHeir } from '@wardkeep/client/internal';
import type { ClaimOverview, FederationView } from '@wardkeep/client/browser';
import { claimLink, encodeClaimCode, parseClaimContact } from '@wardkeep/protocol/internal';
import { CopyText, QrCode, useFormat, Verbatim, readableIdentity } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { plainInvite } from '../../kit/kit-content.js';
import { Facts } from '../../shell/facts.js';
import { fullName } from '../../shell/full-name.js';

/** The identities sent with the claim, so that a typo is noticed before guardians compare them with documents. */
export function SentDetails(props: {
  readonly claim: ClaimOverview;
  /** True until the first vote, which a new claim would lose. */
  readonly mayCorrect: boolean;
  /** True if a wrong name is the likely cause of the claim's status. */
  readonly isNeeded: boolean;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { sent, claimId, words } = props.claim;
  if (!sent?.heir) return null;
  const names = sent.heir.otherNames.map(fullName);
  const contact = parseClaimContact(sent.contact).text;
  return (
    <details className="ward-details" open={props.isNeeded}>
      <summary>{t(props.mayCorrect ? 'heirs.sent.titleOpen' : 'heirs.sent.title')}</summary>
      <Stack gap="md">
        <Facts
          facts={[
            [t('heirs.sent.dead'), readableIdentity(sent)],
            ...(names.length === 0 ? [] : [[t('heirs.sent.otherNames'), format.list(names)] as const]),
            [t('heirs.sent.self'), readableIdentity(sent.heir)],
            [t('heirs.sent.contact'), contact === '' ? t('heirs.sent.noContact') : contact],
            [
              t('heirs.words'),
              <span key="words" translate="no">
                {words.join(' ')}
              </span>,
            ],
          ]}
        />
        {props.mayCorrect ? (
          <Button variant="default" component={Link} to={`/heirs/${claimId}/correct`}>
            {t('heirs.sent.correct')}
          </Button>
        ) : null}
      </Stack>
    </details>
  );
}

/** Lets other beneficiaries join the claim from their own devices, and shows who has. */
export function OtherBeneficiaries(props: {
  readonly claimId: string;
  readonly federation: FederationView;
  readonly joins: readonly JoinedHeir[];
  /** True if an item is waiting for more beneficiaries. */
  readonly isNeeded: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { claimId, federation, joins } = props;
  const code = encodeClaimCode(claimId);
  const link = claimLink(federation.home?.url, code, plainInvite(federation));
  return (
    <details className="ward-details" open={props.isNeeded}>
      <summary>{joins.length === 0 ? t('joining.title') : t('joining.titleJoined', { count: joins.length })}</summary>
      <Stack gap="sm">
        <Text size="sm">{t('joining.text')}</Text>
        {joins.length === 0 ? null : (
          <ul className="portal-rows">
            {joins.map(({ words, joinedAt }) => (
              <li key={words.join(' ')}>
                <span>
                  <Verbatim part={words.join(' ')} sentence={t('joining.joined', { words: words.join(' ') })} />
                </span>
                <Text component="span" size="sm" c="dimmed">
                  {format.time(joinedAt)}
                </Text>
              </li>
            ))}
          </ul>
        )}
        <QrCode text={link ?? code.toUpperCase()} label={t('joining.codeLabel')} />
        <CopyText text={link ?? code} label={t('joining.copy')} />
      </Stack>
    </details>
  );
}
