import { Alert, Button, Stack, Text } from '@mantine/core';
import { Icon, useFormat } from '@wardkeep/ui';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { GuardianContacts } from '../enrolment/federation-check.js';
import { Folded } from '../enrolment/folded.js';
import { AnswerRelease } from './answer-release.js';
import { type Finding, openedIn, wordingOf } from './findings.js';
import { StopOpened } from './stop-opened.js';

const EXPOSED: ReadonlySet<Finding['kind']> = new Set(['opened', 'takenOver', 'handed', 'mayBeOpened']);

/**
 * Says what is wrong with some items, in the start page's words. Their rows have the details. It is short, so that the
 * next notice is on the first screen too.
 */
export function ItemNotice(
  props: ComponentProps<typeof StopOpened> & { readonly isAboveClaim: boolean },
): React.JSX.Element {
  const { kind, items } = props.finding;
  const { federation } = props.checked;
  const { t } = useTranslation('later');
  const format = useFormat();
  const wording = wordingOf(props.finding);
  const labels = format.list(items.map(({ backup: { label } }) => t('list.label', { label })));
  const lacked = kind === 'opened' ? openedIn(federation, props.overview).filter((each) => each.kind === null) : [];
  const exposed = kind === 'opened' || kind === 'handed' ? [...items.map(({ backup }) => backup), ...lacked] : [];
  const details = (
    <>
      {lacked.length > 0 ? <Text size="sm">{t('takenOver.otherItem')}</Text> : null}
      {kind === 'opened' ? <StopOpened {...props} /> : null}
    </>
  );
  // Its own veto would push the open claim off the screen, and she would take it for that claim's.
  const isFolded = kind === 'opened' && props.isAboveClaim;
  return (
    <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t(`start.alerts.${wording}.title`)}>
      <Stack gap="xs" style={{ overflowWrap: 'anywhere' }}>
        <Text fw={EXPOSED.has(kind) ? 600 : 400}>{t(`start.alerts.${wording}.text`, { name: federation.name })}</Text>
        {items.length === 0 ? null : <Text size="sm">{t('list.affected', { labels })}</Text>}
        {isFolded ? null : details}
        {kind === 'needsKit' ? (
          <Button component={Link} to={`/kit/${federation.federationId}`}>
            {t('kit.get')}
          </Button>
        ) : null}
        <AnswerRelease backupIds={exposed.map(({ backupId }) => backupId)} />
      </Stack>
      {EXPOSED.has(kind) ? (
        <Folded title={t(isFolded ? 'list.moreToDo' : 'list.contacts')}>
          {isFolded ? details : null}
          <GuardianContacts federation={federation} />
        </Folded>
      ) : null}
    </Alert>
  );
}
