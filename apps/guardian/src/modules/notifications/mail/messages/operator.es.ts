import { operatorCopiesEs } from './operator-copies.es.js';
import type { OperatorMessages } from './operator.en.js';

export const operatorEs: OperatorMessages = {
  veto: {
    subject: 'Un titular ha vetado una solicitud',
    text: 'Un titular ha vetado una solicitud. Puede que el solicitante sea un impostor o que el dispositivo del titular esté en malas manos.',
  },
  ...operatorCopiesEs,
  repair: {
    subject: 'Hay copias que necesitan reparación',
    text: 'Algunas copias no están en suficientes guardianes. Este nodo propone una renovación para reponer los fragmentos que faltan. Si la reparación automática está activada, la acepta pasadas al menos 24 horas.',
  },
  reshare: {
    subject: 'Una redistribución necesita su decisión',
    text: 'Un guardián propone claves nuevas o un cambio de guardianes. Un administrador debe aceptarlo o cancelarlo antes de que caduque.',
  },
  'reshare-question': {
    subject: 'Una redistribución no puede terminar sin usted',
    text: 'Un administrador debe decidir cómo continúa. Hasta entonces, las copias nuevas y las recuperaciones pueden quedar en pausa.',
  },
  'no-home': {
    subject: 'La aplicación necesita un sitio',
    text: 'Su federación no ha dicho dónde abren la aplicación los titulares, así que no puede invitar a nadie. Un administrador debe proponer una dirección o firmar una.',
  },
  'home-proposal': {
    subject: 'Un nuevo sitio para la aplicación necesita su decisión',
    text: 'Un guardián propone una dirección para la aplicación. Quien la gestione podría leer lo que los titulares escriban allí. Un administrador puede firmar la propuesta.',
  },
  terms: {
    subject: 'Un cambio de reglas necesita su decisión',
    text: 'Un guardián propone otro nombre u otras reglas para la federación. Un administrador puede firmar la propuesta.',
  },
  'winding-down': {
    subject: 'Un guardián quiere cerrar la federación',
    text: 'La federación dejaría de aceptar nuevos titulares. Hable con los demás guardianes antes de que un administrador lo acepte.',
  },
  joining: {
    subject: 'Le invitan a una federación',
    text: 'Un administrador puede revisar la invitación y firmarla. Ignórela si no conoce a estas personas.',
  },
  erasure: {
    subject: 'Un titular pide que se borre una copia',
    text: 'Un administrador puede firmar tras reunirse con el titular. Si no viene nadie, no haga nada: un ladrón también puede pedirlo.',
  },
  allowance: {
    subject: 'Un titular se ha quedado sin espacio',
    text: 'El titular no puede renovar una copia. Un administrador puede ampliar su espacio, o reunirse con él y borrar versiones cerradas.',
  },
  'tell-owner': {
    subject: 'Hay que avisar a un titular por teléfono',
    text: 'Llámele o envíe el mensaje preparado desde su propio teléfono. Puede ser el único aviso que reciba.',
  },
  health: {
    subject: 'Sigue pendiente una tarea en la página Estado',
    text: 'Debe hacerla un administrador de este nodo. La página indica qué hacer.',
  },
  objection: {
    subject: 'Urgente: alguien se opone a una solicitud',
    text: 'Verificar quién se opone a una solicitud y decidir',
  },
  rejection: {
    subject: 'Otro guardián ha rechazado una solicitud',
    text: 'Preguntar a un guardián por qué rechazó una solicitud y decidir',
  },
  admit: { subject: 'Una nueva solicitud de herencia espera su admisión', text: 'Admitir una solicitud de herencia' },
  vote: { subject: 'Un caso necesita su voto', text: 'Votar una solicitud' },
  'check-death': {
    subject: 'Hay que verificar un fallecimiento',
    text: 'Verificar un fallecimiento con algo más que una copia',
  },
  'confirm-name': { subject: 'Hay que confirmar un nombre', text: 'Confirmar otro nombre de una persona fallecida' },
  question: {
    subject: 'Hay una pregunta sobre la clave de un titular',
    text: 'Responder a una pregunta sobre la clave de un titular',
  },
  'revoke-override': {
    subject: 'Una anulación puede ser errónea',
    text: 'Decidir si se revoca una anulación o se cambia su fecha',
  },
  override: {
    subject: 'Hay dudas sobre la clave de un titular',
    text: 'Averiguar si otra persona ha usado la clave de un titular',
  },
  match: { subject: 'Una herencia necesita su cotejo', text: 'Firmar el cotejo para que empiece el plazo de espera' },
  'match-backup': {
    subject: 'Hay que cotejar una copia',
    text: 'Pedir al solicitante el kit, o el número o la dirección que se registró.',
  },
  'restore-earlier': {
    subject: 'Una copia se modificó tras perderse su teléfono',
    text: 'Preguntar al solicitante quién la modificó. Anular la clave la devuelve a como estaba.',
  },
  'match-will': {
    subject: 'Un testamento necesita su cotejo',
    text: 'Reunirse de nuevo con un solicitante y confirmar que un testamento es suyo',
  },
  rematch: {
    subject: 'Hay que actualizar un cotejo',
    text: 'Actualizar su cotejo por un nuevo heredero o una nueva copia',
  },
  documents: {
    subject: 'A un cotejo le falta un documento obligatorio',
    text: 'Añadir un documento obligatorio a su cotejo',
  },
  unlock: { subject: 'Un límite de intentos necesita su decisión', text: 'Decidir si se permiten más intentos' },
  testMail: {
    subject: 'Correo de prueba',
    text: 'Su nodo de Wardkeep ha enviado este correo de prueba: sus ajustes de correo funcionan.',
  },
  testNtfy: {
    subject: 'Notificación de prueba',
    text: 'Las tareas y alertas de su nodo llegarán aquí. Toque para abrir la aplicación de administración.',
  },
  waiting: 'Pendiente para este guardián:',
  cases: (count) => (count === 1 ? '1 caso' : `${String(count)} casos`),
  open: (guardian) => `Ábralo en la aplicación de administración de ${guardian}:`,
  tunnel: 'Este enlace funciona en el equipo del nodo, o mientras tenga abierto su túnel SSH.',
};
