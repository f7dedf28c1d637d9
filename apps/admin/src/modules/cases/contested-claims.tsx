import { Alert, Stack, Text } from '@mantine/core';
import type { ContestedClaim } from '@wardkeep/operator';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { VoteReasonText } from './vote-reason.js';

/** Shows who acted against the other claims on this person. Their status alone would not tell, once they have ended. */
export function ContestedClaims({ claims }: { readonly claims: readonly ContestedClaim[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (claims.length === 0) return null;
  return (
    <Alert color="red" icon={<Icon name="warning" />} title={t('case.contested', { count: claims.length })}>
      <Stack gap="xs">
        {claims.map(({ claimId, kind, openedAt, status, acts }) => (
          <div key={claimId}>
            <Link to={`/cases/${claimId}`}>
              {format.time(openedAt)}, {t(`status.${status}`)}
            </Link>
            {`. ${t(`case.kind.${kind}`)}`}
            {acts.map((act) => (
              <div key={[act.kind, act.guardian].join()}>
                <Text fw={600} size="sm" mt="xs">
                  {t(`objection.by.${act.kind}`, { name: act.name, time: format.time(act.knownAt) })}
                </Text>
                {act.reason === undefined ? null : <VoteReasonText reason={act.reason} />}
              </div>
            ))}
          </div>
        ))}
        <Text>{t('case.contestedText')}</Text>
      </Stack>
    </Alert>
  );
}
