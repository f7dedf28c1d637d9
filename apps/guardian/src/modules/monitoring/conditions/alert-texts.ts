// The words of alerts, in each language of the admin app.
import {
  type ConditionFinding,
  type ConditionId,
  CONDITIONS,
  type OperatorLanguage,
  type OutageCause,
} from '@wardkeep/operator';

/** Messages can arrive out of order after a retry, so each states its time. */
export const timeOf = (at: number): string => `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

export interface AlertTexts {
  readonly conditions: Readonly<Record<ConditionId, { readonly summary: string; readonly remedy: string }>>;
  readonly causes: Readonly<Record<OutageCause, string>>;
  readonly labels: Readonly<Record<'critical' | 'warning' | 'cleared' | 'contact' | 'state' | 'ownNode', string>>;
  more(count: number): string;
  intro(guardian: string, time: string): string;
  firstSeen(time: string): string;
  outage(name: string, cause: string): string;
  concerned(names: string): string;
  /** Empty if the finding adds nothing to the summary. */
  detail(id: ConditionId, finding: ConditionFinding): string;
}

const en: AlertTexts = {
  conditions: CONDITIONS,
  causes: {
    unreachable: 'is unreachable',
    sealed: 'is sealed',
    diskFull: 'has a full disk',
    database: 'cannot save anything',
    notReady: 'is running, but not ready',
    clock: "has a clock that differs from this node's",
    mismatch: 'runs with the wrong keys or release',
  },
  labels: {
    critical: 'Critical',
    warning: 'Warning',
    cleared: 'Cleared',
    contact: 'Contact',
    state: 'Current state',
    ownNode: 'The unavailable node is this one.',
  },
  more: (count) => `, and ${String(count)} more`,
  intro: (guardian, time) => `Changes on the node of ${guardian} at ${time}:`,
  firstSeen: (time) => `First seen ${time}`,
  outage: (name, cause) => `${name}'s node ${cause}.`,
  concerned: (names) => `This concerned ${names}.`,
  detail: (_id, { detail }) => detail,
};

const es: AlertTexts = {
  conditions: {
    'node-sealed': {
      summary: 'Este nodo está sellado',
      remedy:
        'Ábralo en la aplicación de administración o con «wardkeep guardian unseal». Hasta entonces no atiende a nadie.',
    },
    'quorum-lost': {
      summary: 'No hay suficientes guardianes disponibles para una recuperación',
      remedy:
        'Revise la red de este nodo y contacte con los operadores de los guardianes no disponibles. Si se ha perdido un nodo, restáurelo desde su archivo de fragmentos.',
    },
    'releases-paused': {
      summary: 'Las entregas están en pausa tras una restauración',
      remedy:
        'Vuelva a conectar a los guardianes que conservan sus datos. Si son muy pocos, los guardianes en pausa deben reiniciar todas las esperas en la aplicación o con "wardkeep guardian restart-all-waits".',
    },
    'renewals-lost': {
      summary: 'Se pueden restablecer versiones anteriores de copias perdidas',
      remedy:
        'Restaure archivos más recientes si los hay. Si no, dé su acuerdo en la aplicación o con "wardkeep guardian drop-renewals".',
    },
    'quorum-at-risk': {
      summary: 'La federación no puede perder ningún guardián más',
      remedy: 'Recupere los guardianes no disponibles o sustitúyalos en una redistribución mientras haya cuórum.',
    },
    'backups-lost': {
      summary: 'Se han perdido copias de seguridad',
      remedy:
        'Antes de cualquier redistribución, restaure los guardianes que no las tienen con archivos de fragmentos que las contengan. Si no, los titulares deben guardar de nuevo sus secretos.',
    },
    'damaged-backups': {
      summary: 'Hay datos dañados',
      remedy:
        'Revise el disco. El nodo repara lo que puede con ayuda de los demás guardianes; un fragmento dañado requiere una renovación.',
    },
    'disk-space': {
      summary: 'El disco está casi lleno',
      remedy: 'Libere espacio o amplíe el disco. Cuando se llene, el nodo rechazará nuevas copias y solicitudes.',
    },
    'certificate-expiry': {
      summary: 'El certificado TLS caduca pronto o ya ha caducado',
      remedy:
        'Renueve el certificado y recargue el proxy o el nodo que lo sirve. Averigüe por qué falló la renovación automática.',
    },
    'home-down': {
      summary: 'La dirección de la aplicación no responde',
      remedy:
        'Avise a quien la gestiona. Si no va a volver, publique la aplicación en otro sitio y acuerde la nueva dirección con los demás guardianes.',
    },
    'peer-down': {
      summary: 'Otro guardián no está disponible',
      remedy: 'Contacte con su operador. Si el guardián no va a volver, sustitúyalo en una redistribución.',
    },
    'no-spare': {
      summary: 'Algunas copias nuevas no tienen fragmento de reserva',
      remedy:
        'Recupere los guardianes no disponibles o sustitúyalos en una redistribución. Hasta entonces, si se pierde otro guardián, estas copias pueden perderse.',
    },
    'under-replicated-backups': {
      summary: 'A algunos guardianes les faltan copias',
      remedy:
        'Si el nodo ofrece una reparación, acéptela y pida a los demás operadores que hagan lo mismo. Si no, muy pocos guardianes tienen estas copias: restaure un archivo de fragmentos que las contenga, o sus titulares tendrán que crearlas de nuevo.',
    },
    'incomplete-records': {
      summary: 'Hay registros incompletos',
      remedy: 'El nodo los obtiene de los demás guardianes. Compruebe que estén disponibles y usen la versión actual.',
    },
    'stalled-reshare': {
      summary: 'Una redistribución se ha estancado',
      remedy:
        'Vea a qué espera la redistribución. Responda a su pregunta, contacte con los guardianes que indica o cancélela.',
    },
    'copies-not-counted': {
      summary: 'Sus copias automáticas no cuentan',
      remedy:
        'Falló una prueba de su hoja de rescate, o aún no ha indicado dónde está la carpeta de las copias. Abra la página de archivos de fragmentos, que indica qué hacer.',
    },
    'copies-failing': {
      summary: 'Los archivos de fragmentos no llegan a su almacenamiento',
      remedy:
        'Abra la página de archivos de fragmentos, que indica el motivo. Corrija el almacenamiento, vuelva a introducirlo tras una restauración o sustituya la hoja de rescate tras un robo.',
    },
    'copies-vanished': {
      summary: 'Han desaparecido copias de su almacenamiento',
      remedy:
        'Su nodo no las borró ni las cambió. Averigüe quién o qué lo hizo, por ejemplo una regla de limpieza o alguien con su contraseña. Después confírmelo en la página de archivos de fragmentos.',
    },
    'exposed-storage-key': {
      summary: 'Revoque las claves de su almacenamiento anteriores al robo',
      remedy:
        'Con ellas, un ladrón puede borrar o sustituir sus copias, y cambiar la contraseña de la cuenta no se lo impide. En la web de su proveedor, borre todas las claves y contraseñas de aplicación antiguas, y quite rclone de las aplicaciones conectadas. Después dé una clave nueva a su nodo.',
    },
    'shared-storage': {
      summary: 'Hay archivos de otro guardián en su almacenamiento',
      remedy:
        'Quien entre en esa cuenta puede llevarse o borrar los archivos de ambos. Uno de los dos debe pasar a otra cuenta. Si son de un nodo suyo anterior, consulte a los demás guardianes antes de borrarlos.',
    },
    'stale-share-file': {
      summary: 'No se ha descargado un archivo de fragmentos actual de este nodo',
      remedy:
        'Descargue un archivo de fragmentos en la aplicación de administración, muéstreselo de nuevo a la página y guárdelo en otro edificio. Los escritos en esta máquina no cuentan. Si falló uno programado, corrija su carpeta.',
    },
    'undelivered-notifications': {
      summary: 'Las notificaciones no se están entregando',
      remedy:
        'Lea el último error, corrija la configuración del correo o del webhook y envíe un correo de prueba. Puede que los propietarios no estén recibiendo avisos.',
    },
    'fire-risk': {
      summary: 'Algunas copias de seguridad podrían no sobrevivir a un incendio',
      remedy:
        'Muy pocos guardianes informan de una copia actual en otro edificio. Pida a los indicados que abran su página de archivos de fragmentos y arreglen sus copias automáticas, o descarguen y comprueben un archivo nuevo.',
    },
    'newer-share-files': {
      summary: 'Los archivos de su máquina anterior pueden contener más copias de seguridad',
      remedy:
        'El nodo los conserva porque pueden ser posteriores al archivo restaurado. Véalos en la aplicación de administración y hable con los demás guardianes antes de eliminarlos.',
    },
    'old-share-files': {
      summary: 'Conviene eliminar los archivos de fragmentos antiguos',
      remedy:
        'Vea en la aplicación de administración qué quedaría en riesgo y elimínelos allí. Vacíe también la papelera de su proveedor de almacenamiento.',
    },
    'drill-due': {
      summary: 'Toca la prueba anual de su hoja de rescate',
      remedy:
        'Busque su hoja de rescate, entre en su almacenamiento y escanee la hoja en la aplicación de administración. Lleva cinco minutos.',
    },
    'clock-skew': {
      summary: 'Los relojes de los guardianes no coinciden',
      remedy: 'Active la sincronización horaria (NTP) en la máquina cuyo reloj va mal.',
    },
    'version-skew': {
      summary: 'Los guardianes usan versiones distintas',
      remedy: 'Actualice de uno en uno los nodos que usan la versión anterior.',
    },
    'database-failure': {
      summary: 'Este nodo no puede guardar nada',
      remedy:
        'Libere espacio, o vuelva a conectar el disco o el servidor de la base de datos. Si los datos se han perdido, restaure el nodo desde su archivo de fragmentos.',
    },
    'enrolment-stopped': {
      summary: 'Nadie puede renovar una copia, ni crear una con fragmento de reserva',
      remedy: 'Recupere los guardianes no disponibles. Las copias existentes se conservan.',
    },
    'blocking-mail-provider': {
      summary: 'Su proveedor de correo puede descartar avisos a los titulares',
      remedy:
        'Si un titular se da de baja de un correo o lo marca como spam, este proveedor puede descartar sus avisos sin informar a su nodo. Cambie a un buzón normal en la página Notificaciones. Hasta entonces, no desactive el correo.',
    },
    'rejected-warning': {
      summary: 'No se pudo avisar a un titular',
      remedy: 'Abra los casos en espera y contacte con el titular por otra vía. Informe a los demás guardianes.',
    },
  },
  causes: {
    unreachable: 'no responde',
    sealed: 'está sellado',
    diskFull: 'tiene el disco lleno',
    database: 'no puede guardar nada',
    notReady: 'funciona, pero no está listo',
    clock: 'tiene una hora distinta de la de este nodo',
    mismatch: 'usa claves o una versión incorrectas',
  },
  labels: {
    critical: 'Crítico',
    warning: 'Advertencia',
    cleared: 'Resuelto',
    contact: 'Contacto',
    state: 'Estado actual',
    ownNode: 'El nodo no disponible es este.',
  },
  more: (count) => `, y ${String(count)} más`,
  intro: (guardian, time) => `Cambios en el nodo de ${guardian} (${time}):`,
  firstSeen: (time) => `Detectado el ${time}`,
  outage: (name, cause) => `El nodo de ${name} ${cause}.`,
  concerned: (names) => `Afectaba a ${names}.`,
  detail(id, { count, at }) {
    if (at !== null) return `${id === 'certificate-expiry' ? 'Válido hasta' : 'Último archivo'}: ${timeOf(at)}.`;
    if (count === null) return '';
    return id === 'disk-space'
      ? `Espacio libre: ${String(Math.floor(count / 2 ** 20))} MiB.`
      : `Cantidad: ${String(count)}.`;
  },
};

export const ALERT_TEXTS: Readonly<Record<OperatorLanguage, AlertTexts>> = { en, es };
