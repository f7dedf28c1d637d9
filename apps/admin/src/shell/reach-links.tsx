import { Button, Group } from '@mantine/core';
import { useTranslation } from 'react-i18next';

interface ReachLinksProps {
  /** As `+254712345678`. WhatsApp knows no number without its country code. */
  readonly number: string;
  /** The prepared message. */
  readonly text: string;
  /** Leaves out the call, for a message that nobody could read aloud. */
  readonly isWrittenOnly?: boolean;
}

export const smsLink = (number: string, text: string): string => `sms:${number}?body=${encodeURIComponent(text)}`;

/**
 * Opens the guardian's own phone app, SMS app or WhatsApp with a prepared message. WhatsApp's `wa.me` links would send the
 * message to its web server, so its app is opened directly.
 */
export function ReachLinks({ number, text, isWrittenOnly = false }: ReachLinksProps): React.JSX.Element {
  const { t } = useTranslation();
  const message = encodeURIComponent(text);
  const links = [
    ...(isWrittenOnly ? [] : [{ way: t('reach.call'), href: `tel:${number}` }]),
    { way: t('reach.sms'), href: smsLink(number, text) },
    ...(number.startsWith('+')
      ? [{ way: t('reach.whatsApp'), href: `whatsapp://send?phone=${number.slice(1)}&text=${message}` }]
      : []),
  ];
  return (
    <Group gap="xs">
      {links.map(({ way, href }) => (
        <Button
          key={way}
          component="a"
          href={href}
          size="sm"
          variant="default"
          aria-label={t('reach.label', { way, number })}
        >
          {way}
        </Button>
      ))}
    </Group>
  );
}
