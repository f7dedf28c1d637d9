import { Code, Stack } from '@mantine/core';
import { CopyText, ErrorNotice, Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../api/queries.js';

/** `wardkeep` commands as they are typed on this node's machine. Each runs only if the one before it succeeds. */
export function ConsoleCommand({ args }: { readonly args: string | readonly string[] }): React.JSX.Element {
  const { t } = useTranslation();
  const { data, error } = useAdminQuery('installation');
  if (data === undefined) return <ErrorNotice error={error} />;
  const { before, after } = data.command;
  const lines = [args].flat().map((each) => `${before} ${each} ${after}`.trim());
  const text = lines.join(' &&\n');
  return (
    <Stack gap="xs">
      <Hint>{t(`console.where.${data.kind}`)}</Hint>
      <Code block className="admin-command">
        {text}
      </Code>
      <div>
        <CopyText text={text} label={t('console.copy')} />
      </div>
    </Stack>
  );
}
