import { Alert, Button, Group, Stack, Text, Title } from '@mantine/core';
import type { KeySourceKind, KeySourceResponse, KeySourceView } from '@wardkeep/operator';
import { ConfirmByHold, CopyText, ErrorNotice, Form, Hint, Icon, Page, QrCode, SectionCard } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useCard } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { PrintButton } from '../../shell/print-button.js';
import { KeySourceForm } from './key-source-form.js';
import { SecretField } from './secret-field.js';

const REFETCH = ['keySource', 'audit'];

/** One printable sheet per new unseal key. The keys cannot be retrieved later. */
function KeySheets(props: {
  readonly keys: readonly string[];
  readonly needed: number;
  readonly onClose: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const node = useCard().data?.name ?? '';
  const { keys, needed, onClose } = props;
  const count = keys.length;
  return (
    <Page
      title={t('keySheets.title')}
      text={t('keySheets.text')}
      aside={
        <Group gap="sm" className="ward-no-print">
          <PrintButton />
          <Button size="sm" onClick={onClose}>
            {t('keySheets.done')}
          </Button>
        </Group>
      }
    >
      <Alert color="yellow" icon={<Icon name="warning" />} className="ward-no-print">
        {t('keySheets.once')}
      </Alert>
      {keys.map((key, at) => (
        <Stack key={key} align="center" className="ward-card admin-key-sheet">
          <Title order={2} size="h3">
            {t('keySheets.name', { number: at + 1, count, node })}
          </Title>
          <QrCode text={key.toUpperCase()} label={t('keySheets.qr', { number: at + 1 })} />
          <Text className="ward-mono" size="sm">
            {key}
          </Text>
          <Text size="sm" ta="center">
            {t('keySheets.how', { needed, count })}
          </Text>
          <div className="ward-no-print">
            <CopyText text={key} label={t('keySheets.copy', { number: at + 1 })} />
          </div>
        </Stack>
      ))}
    </Page>
  );
}

/** A pending change of key source. It takes effect once each new secret has been re-entered. */
function KeyChange({ change }: { readonly change: NonNullable<KeySourceView['change']> }): React.JSX.Element {
  const { t } = useTranslation();
  const { nonce, needed, count, verified } = change;
  const kind = change.kind as Exclude<KeySourceKind, 'file'>;
  const [secret, setSecret] = useState('');
  const verify = useAction('verifyKey', { refetch: REFETCH, onDone: () => setSecret('') });
  const cancel = useAction('cancelKeyChange', { refetch: REFETCH, done: t('nodeKey.cancelled') });
  return (
    <Stack>
      <Alert color="yellow" icon={<Icon name="clock" />} title={t('nodeKey.underWay')}>
        {t(`nodeKey.next.${kind}`, { needed, count })}
      </Alert>
      <Form onSubmit={() => verify.mutate({ body: { nonce, secret } })}>
        <Stack>
          {kind === 'unseal-keys' ? (
            <Text fw={600} role="status">
              {t('nodeKey.verified', { verified, count })}
            </Text>
          ) : null}
          <SecretField kind={kind} label={t(`nodeKey.again.${kind}`)} value={secret} onChange={setSecret} canScan />
          <ErrorNotice error={verify.error ?? cancel.error} />
          <Group gap="sm">
            <Button type="submit" disabled={secret.trim() === ''} loading={verify.isPending}>
              {t('nodeKey.verify')}
            </Button>
            <ConfirmButton
              label={t('nodeKey.cancel')}
              question={t('nodeKey.cancelAsk')}
              yes={t('nodeKey.cancelYes')}
              loading={cancel.isPending}
              onYes={() => cancel.mutate({ body: { nonce } })}
            />
          </Group>
        </Stack>
      </Form>
    </Stack>
  );
}

/** Shows how the root key is protected, and seals the node by removing that key from memory. */
export default function NodeKeyPage(): React.JSX.Element {
  const { t } = useTranslation();
  const isOnFile = useAdminQuery('keySource').data?.kind === 'file';
  return (
    <KeyPage title={t('nodeKey.title')} text={t('nodeKey.text')}>
      <SealNow isOnFile={isOnFile} />
    </KeyPage>
  );
}

/** A page that begins with the root key's protection. New unseal keys replace it until they are printed. */
export function KeyPage(props: {
  readonly title: string;
  readonly text: string;
  readonly children: ReactNode;
}): React.JSX.Element {
  const source = useAdminQuery('keySource');
  const [made, setMade] = useState<KeySourceResponse | null>(null);
  if (made !== null && made.change !== null) {
    return <KeySheets keys={made.unsealKeys} needed={made.change.needed} onClose={() => setMade(null)} />;
  }
  return (
    <Page title={props.title} text={props.text}>
      <ErrorNotice error={source.error} />
      {source.data === undefined ? null : (
        <Kept source={source.data} onMade={(answer) => setMade(answer.unsealKeys.length === 0 ? null : answer)} />
      )}
      {props.children}
    </Page>
  );
}

function Kept(props: {
  readonly source: KeySourceView;
  readonly onMade: (answer: KeySourceResponse) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { source, onMade } = props;
  const [isChanging, setChanging] = useState(false);
  const { kind, needed, count, change } = source;
  return (
    <SectionCard title={t('nodeKey.kept')}>
      <div>
        <Text fw={600}>{t(`nodeKey.now.${kind}`, { needed, count })}</Text>
        <Hint>{t(`nodeKey.about.${kind}`)}</Hint>
      </div>
      {source.keyFileLeft ? (
        <Alert color="red" icon={<Icon name="warning" />}>
          {t('nodeKey.fileLeft')}
        </Alert>
      ) : null}
      {change === null ? null : <KeyChange change={change} />}
      {change === null && isChanging ? (
        <KeySourceForm
          source={source}
          onCancel={() => setChanging(false)}
          onDone={(answer) => {
            setChanging(false);
            onMade(answer);
          }}
        />
      ) : null}
      {change === null && !isChanging ? (
        <div>
          <Button variant="default" size="sm" onClick={() => setChanging(true)}>
            {t('nodeKey.change')}
          </Button>
        </div>
      ) : null}
    </SectionCard>
  );
}

function SealNow({ isOnFile }: { readonly isOnFile: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const seal = useAction('seal', { refetch: ['me'] });
  return (
    <SectionCard title={t('nodeKey.seal')} text={t('nodeKey.sealText')}>
      <Text size="sm">{t(isOnFile ? 'nodeKey.sealOnFile' : 'nodeKey.sealOthers')}</Text>
      <ErrorNotice error={seal.error} />
      <ConfirmByHold
        label={t('nodeKey.sealSubmit')}
        color="red.9"
        loading={seal.isPending}
        onConfirm={() => seal.mutate({})}
      />
    </SectionCard>
  );
}
