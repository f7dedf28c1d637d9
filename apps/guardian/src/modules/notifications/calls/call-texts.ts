// The messages that a guardian sends an owner from her own phone.
import type { CalledChange, CalledClaim } from '@wardkeep/operator';

interface CallTexts {
  readonly from: (guardian: string, federation: string) => string;
  readonly reasons: Readonly<Record<CalledClaim | CalledChange, string>>;
  /** Several owners may share a phone. */
  readonly whose: (name: string) => string;
  readonly opened: string;
  readonly pause: string;
  readonly ask: string;
}

const en: CallTexts = {
  from: (guardian, federation) => `This is ${guardian}, your Wardkeep guardian at ${federation}.`,
  reasons: {
    recovery: 'Someone has asked for your backup. If that was you, do nothing.',
    inheritance: 'Someone says that you have died, and has asked for your backup.',
    overridden: 'We were told that your phone is in the wrong hands, so it can no longer stop a claim on your backup.',
    deleted: 'A backup of yours was deleted.',
    loosened: 'A backup of yours was made easier to open, or its heirs were changed.',
    renamed: 'A backup of yours was moved to another name.',
    renumbered: 'The phone number on a backup of yours was changed.',
    erasing: 'We were asked to erase an old backup of yours.',
  },
  whose: (name) => `This is for ${name}.`,
  opened: 'It has already been opened. Unless that was you, move your money to a new wallet now.',
  pause: 'To object, pause it with this link and call me:',
  ask: 'If that was not you, call me today.',
};

const es: CallTexts = {
  from: (guardian, federation) => `Soy ${guardian}, su guardián de Wardkeep en ${federation}.`,
  reasons: {
    recovery: 'Alguien ha pedido su copia. Si fue usted, no haga nada.',
    inheritance: 'Alguien dice que usted ha fallecido y ha pedido su copia.',
    overridden:
      'Nos han dicho que su teléfono está en malas manos, así que ya no puede detener una solicitud de su copia.',
    deleted: 'Se ha eliminado una copia suya.',
    loosened: 'Una copia suya es ahora más fácil de abrir, o han cambiado sus herederos.',
    renamed: 'Una copia suya ha pasado a otro nombre.',
    renumbered: 'Ha cambiado el número de teléfono de una copia suya.',
    erasing: 'Nos han pedido borrar una copia antigua suya.',
  },
  whose: (name) => `Este mensaje es para ${name}.`,
  opened: 'Ya se ha abierto. Si no fue usted, pase ahora su dinero a un monedero nuevo.',
  pause: 'Para oponerse, pause la solicitud con este enlace y llámeme:',
  ask: 'Si no fue usted, llámeme hoy.',
};

export function renderCall(call: {
  readonly guardian: string;
  readonly federation: string;
  /** ISO 639-1. */
  readonly language: string;
  readonly reasons: readonly (CalledClaim | CalledChange)[];
  /** The claimed name. A node knows none without a claim. */
  readonly name: string | null;
  /** Whether the claim has opened a backup. */
  readonly isOpened: boolean;
  /** Null without a claim. It comes last, where no full stop can join it. */
  readonly pauseUrl: string | null;
}): string {
  const texts = call.language === 'es' ? es : en;
  return [
    texts.from(call.guardian, call.federation),
    ...(call.name === null ? [] : [texts.whose(call.name)]),
    ...call.reasons.map((reason) => texts.reasons[reason]),
    ...(call.isOpened ? [texts.opened] : []),
    ...(call.pauseUrl === null ? [texts.ask] : [texts.pause, call.pauseUrl]),
  ].join(' ');
}
