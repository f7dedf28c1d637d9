// The texts of the owner's pause page. `{date}` is filled in by her browser, which knows her time zone.
import type { PauseResponse } from '@wardkeep/protocol/internal';

type Statuses = Record<PauseResponse['status'], { readonly title: string; readonly text: string }>;

const en = {
  statuses: {
    open: {
      title: 'Pause this claim?',
      text: 'If this claim is not yours, pause it. That alerts your guardians, and adds a week to its waiting period, so that you have time to reach them. A claim gets this extra week only once.',
    },
    unconfirmed: {
      title: 'The pause is not confirmed yet',
      text: 'This guardian has recorded your pause, but could not reach enough of the others. Try again, or use the link in another guardian’s email.',
    },
    paused: {
      title: 'The claim is paused',
      text: 'Your guardians will release nothing to it before {date}. A pause does not end the claim, so call them today.',
    },
    over: {
      title: 'The pause is over',
      text: 'This claim has had its extra week, and can open a backup now. Call your guardians at once.',
    },
    ended: {
      title: 'This claim has ended',
      text: 'It can open nothing more. If you have a warning about another claim, use the link in that email.',
    },
  } satisfies Statuses,
  stopped: {
    title: 'This claim is stopped',
    text: 'It was stopped from a device that holds the backup, so there is nothing to pause. It can go on only if your guardians decide that this device was stolen. They would then warn you again.',
  },
  buttons: { open: 'Pause the claim', unconfirmed: 'Try again', again: 'Alert my guardians' },
  opened:
    'This claim has already opened a backup under your name. If that was not you, move your funds or change the secret now.',
  words: (words: string): string =>
    `If the claim is not yours, say that first when you call. Guardians can find it by these words: ${words}.`,
  device: 'If a device still holds your backup, open Wardkeep there, and stop the claim yourself.',
  call: (needed: number, total: number, rejected: number): string =>
    `Otherwise, ${needed} of your ${total} guardians must reject it. Rejections so far: ${rejected}. Call them, and have your ID ready:`,
  hasRejected: 'has rejected it',
  failed:
    'This guardian could not answer. Try again, use the link in another guardian’s email, or call the guardians listed in the email.',
  invalid: 'This link is incomplete. Copy the whole link from the email, or call the guardians listed there.',
  noScript:
    'This page needs JavaScript. You can also call any guardian listed in the email, who can pause the claim for you.',
};

const es: typeof en = {
  statuses: {
    open: {
      title: '¿Pausar esta solicitud?',
      text: 'Si esta solicitud no es suya, páusela. Así avisa a sus guardianes y añade una semana al plazo de espera, para tener tiempo de hablar con ellos. Esa semana se añade una sola vez por solicitud.',
    },
    unconfirmed: {
      title: 'La pausa aún no está confirmada',
      text: 'Este guardián ha registrado su pausa, pero no ha podido comunicarla a suficientes guardianes. Inténtelo de nuevo o use el enlace del correo de otro guardián.',
    },
    paused: {
      title: 'La solicitud está en pausa',
      text: 'Sus guardianes no entregarán nada antes del {date}. La pausa no pone fin a la solicitud, así que llámelos hoy.',
    },
    over: {
      title: 'La pausa ha terminado',
      text: 'La semana adicional ya ha pasado, y esta solicitud puede abrir una copia de seguridad. Llame a sus guardianes de inmediato.',
    },
    ended: {
      title: 'Esta solicitud ha terminado',
      text: 'Ya no puede abrir nada más. Si tiene un aviso sobre otra solicitud, use el enlace de ese correo.',
    },
  },
  stopped: {
    title: 'Esta solicitud está detenida',
    text: 'Se detuvo desde un dispositivo que tiene la copia de seguridad, así que no hay nada que pausar. Solo puede seguir si sus guardianes deciden que ese dispositivo fue robado. En ese caso, le avisarían de nuevo.',
  },
  buttons: { open: 'Pausar la solicitud', unconfirmed: 'Intentar de nuevo', again: 'Avisar a mis guardianes' },
  opened:
    'Esta solicitud ya ha abierto una copia de seguridad a su nombre. Si no fue usted, mueva sus fondos o cambie el secreto ahora.',
  words: (words) =>
    `Si la solicitud no es suya, dígalo nada más llamar. Los guardianes pueden encontrarla por estas palabras: ${words}.`,
  device: 'Si aún tiene un dispositivo con su copia de seguridad, abra Wardkeep en él y detenga la solicitud.',
  call: (needed, total, rejected) =>
    `Si no, hace falta el rechazo de ${needed} de sus ${total} guardianes. Rechazos hasta ahora: ${rejected}. Llámelos con su documento de identidad a mano:`,
  hasRejected: 'la ha rechazado',
  failed:
    'Este guardián no ha podido responder. Inténtelo de nuevo, use el enlace del correo de otro guardián o llame a los guardianes que figuran en el correo.',
  invalid: 'Este enlace está incompleto. Copie el enlace entero del correo o llame a los guardianes que figuran en él.',
  noScript:
    'Esta página necesita JavaScript. También puede llamar a cualquier guardián que figure en el correo, que puede pausar la solicitud por usted.',
};

export const PAUSE_TEXTS = { en, es };
