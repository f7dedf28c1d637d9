import type { ClaimantMessages } from './claimant.en.js';

/** Spanish version of `claimant.en.ts`. */
export const claimantEs: ClaimantMessages = {
  'subject.admitted': 'Un guardián ha admitido su solicitud',
  'subject.approval': 'Aprobaciones de su solicitud: {count} de {total}',
  'subject.approved': 'Los guardianes han aprobado su solicitud',
  'subject.voided': 'Los guardianes deben aprobar de nuevo su solicitud',
  'subject.missing-documents': 'Faltan documentos en su solicitud',
  'subject.missing-death-check': 'Un guardián aún debe verificar el fallecimiento',
  'subject.missing-name': 'Los guardianes no han confirmado que usted sea heredero',
  'subject.missing-heirs': 'Otro heredero debe unirse a su solicitud',
  'subject.missing-approvals': 'Su copia de seguridad necesita más aprobaciones',
  'subject.missing-match': 'Sus guardianes necesitan algo más que documentos',
  'subject.missing-backup': 'No se ha encontrado ninguna copia para su solicitud',
  'subject.undecided': 'Su solicitud caducará pronto sin resolverse',
  'subject.waiting': 'Ha comenzado el plazo de espera de su solicitud',
  'subject.paused': 'Su solicitud está en pausa',
  'subject.undated': 'Su solicitud está a la espera de los guardianes',
  'subject.restarted': 'El plazo de espera ha vuelto a empezar',
  'subject.older': 'Debe abrir una solicitud nueva',
  'subject.renewed': 'Su plazo de espera ha vuelto a empezar y termina el {date}',
  'subject.extended': 'Su plazo de espera termina ahora el {date}',
  'subject.ready': 'Ya puede abrir su herencia',
  'subject.ready.some': 'Elementos listos para abrir: {count} de {total}',
  'recovery.subject.ready': 'Ya puede terminar su recuperación',
  'subject.expiring': 'Queda menos de una semana para completar su solicitud',
  'subject.will-meeting': 'Sus guardianes deben confirmar su testamento',
  'subject.will-waiting': 'Su testamento podrá pasar a su nuevo dispositivo el {date}',
  'subject.will-ready': 'Abra Wardkeep para recuperar su testamento',
  'subject.will-expiring': 'Queda menos de una semana para recuperar su testamento',
  'subject.will-expired': 'Su testamento no ha pasado a su nuevo dispositivo',
  'subject.will-stopped': 'Su testamento no puede pasar a su nuevo dispositivo',
  'subject.stopped': 'Se ha detenido su solicitud',
  'subject.disputed': 'Su solicitud está en disputa',
  'subject.overridden': 'Su solicitud continúa a partir del {date}',
  'subject.rejected': 'Los guardianes han rechazado su solicitud',
  'subject.withdrawn': 'Se ha retirado su solicitud',
  'subject.expired': 'Su solicitud ha caducado',

  about: 'Le escribimos por la solicitud de herencia que presentó el {opened} a los guardianes de {federation}.',
  'recovery.about': 'Le escribimos por la recuperación que inició el {opened} con los guardianes de {federation}.',
  admitted:
    'Un guardián ha admitido su solicitud y ya puede enviar sus documentos. {total} guardianes deben reunirse con usted y aprobarla antes del {date}. Contacte con ellos para concertar una cita.',
  approval:
    'Su solicitud tiene {count} de las {total} aprobaciones necesarias. Contacte con los demás guardianes para que comprueben su identidad y la aprueben antes del {date}.',
  approved:
    'Su solicitud ya tiene las aprobaciones necesarias. Ahora los guardianes comprobarán si esa persona les confió algo y si está destinado a usted. Si no tiene noticias en unos días, consulte la página de su solicitud: quizá los guardianes necesiten una prueba de otro nombre de esa persona.',
  'voided.theft':
    'Alguien robó la máquina de un guardián o entró en ella, así que las aprobaciones y fechas anteriores ya no valen.',
  'voided.restart':
    'Las máquinas de los guardianes se restauraron a partir de copias, en las que puede faltar una objeción, así que las aprobaciones y fechas anteriores ya no valen.',
  'voided.lower-quorum':
    'Ha cambiado el número de guardianes o de aprobaciones necesarias. Las aprobaciones que antes no bastaban no cuentan para el nuevo número.',
  voided:
    'Su solicitud sigue abierta. Contacte con los guardianes: al menos {total} de ellos deben aprobarla de nuevo antes del {date}, y el plazo de espera empieza después.',
  'missing-documents':
    'Aún no hay suficientes guardianes que hayan visto todos los documentos necesarios. Pregunte a un guardián cuáles faltan.',
  'missing-death-check':
    'Hasta ahora, los guardianes solo han visto copias del certificado de defunción. Muestre el original a uno de ellos o pídale que lo confirme con la oficina que lo expidió.',
  'missing-name':
    'Aún no hay suficientes guardianes que hayan confirmado que usted ya puede solicitar como heredero. Si una solicitud posterior puede servir, la página de su solicitud indica cuándo abrirla. Si no, contacte con los guardianes. Si ha cambiado de nombre o tiene un nombramiento oficial, lleve los documentos que lo acrediten.',
  'missing-heirs':
    'El plan exige que varios herederos actúen juntos, y aún falta alguno. En la página de su solicitud verá cómo invitarlos. Cada uno debe reunirse también con los guardianes.',
  'missing-approvals':
    'Su copia de seguridad exige más aprobaciones de las que tiene su solicitud. Contacte con los guardianes que aún no la han aprobado.',
  'missing-match':
    'Los guardianes han aprobado su solicitud. Una copia a este nombre no tiene frase, así que no basta con los documentos. Si es la que solicita, hable con los guardianes bastante antes del {date}. Enséñeles su kit de recuperación, o dígales el número de teléfono o la dirección de correo con que se guardó. Su plazo de espera empieza después.',
  'also.unmatched':
    'Hay otra copia a este nombre que no tiene frase y puede ser de otra persona que se llame igual. Si cuenta con ella, enseñe a los guardianes su kit de recuperación, o dígales el número de teléfono o la dirección de correo con que se guardó.',
  'also.loosened':
    'La frase de una copia se retiró hace poco, así que esta solicitud aún la necesita. Si no la sabe, abra una solicitud nueva a partir del {again}.',
  'ready.wordless': 'El plazo de espera ha terminado. Abra lo que le dejaron antes del {date}.',
  'ready.some.wordless':
    'El plazo de espera ha terminado para {count} de {total} elementos. Abra lo que está listo antes del {date}.',
  'recovery.ready.wordless': 'El plazo de espera ha terminado. Abra su copia de seguridad antes del {date}.',
  'missing-backup':
    'No se ha encontrado ninguna copia que su solicitud pueda abrir. Si hizo solicitudes con varias grafías, esto se refiere solo a una. La página de su solicitud indica si alguna se eliminó, cambió de nombre o está dañada. Si lo hizo otra persona, conserve esta solicitud y llame hoy a sus guardianes. Si no aparece ninguna, compruebe el nombre y la fecha de nacimiento y contacte con un guardián.',
  undecided:
    'Su solicitud sigue incompleta y caduca el {date}. Contacte cuanto antes con los guardianes. Pasada esa fecha, tendría que presentar otra.',
  waiting:
    'Los guardianes han terminado sus comprobaciones y ha comenzado el plazo de espera. Está previsto que termine el {date}. Si hay varios elementos, esa es la fecha del primero. Recibirá otro correo cuando pueda abrirlo.',
  'recovery.waiting':
    'Los guardianes han aprobado su recuperación y ha comenzado el plazo de espera. Termina el {date}, salvo que usted eligiera otro plazo para su copia. Recibirá otro correo cuando termine.',
  paused:
    'Alguien se ha opuesto a su solicitud, así que esperará una semana más mientras los guardianes lo revisan. Puede que se pongan en contacto con usted. Ahora está previsto que la espera termine el {date}; si se alarga, lo verá en la página de su solicitud. Recibirá otro correo cuando termine.',
  undated:
    'Los guardianes han tenido que restaurar sus máquinas y no pueden entregar nada hasta que reinicien los plazos de espera. Aún no hay fecha, y puede que las anteriores ya no valgan. Está esperando a {needed} de estos guardianes: {names}. Pídales que reinicien todas las esperas. La página de su solicitud indicará entonces la fecha.',
  restarted:
    'Los guardianes perdieron varias de sus máquinas y las han restaurado. Por seguridad, todos los plazos de espera han vuelto a empezar. Las fechas anteriores ya no valen. La página de su solicitud indica la nueva, y si algo necesita otra solicitud.',
  older:
    'Los guardianes perdieron la última versión de una copia al restaurar sus máquinas. Queda una versión anterior, que solo puede abrirse con una solicitud nueva. Iníciela ahora: los guardianes tendrán que aprobarla y el plazo de espera volverá a empezar.',
  renewed:
    'Se ha guardado una versión nueva de lo que solicita, así que el plazo de espera ha vuelto a empezar. Ahora está previsto que termine el {date}, y esta fecha sustituye a cualquier otra anterior. Si el titular ha fallecido, otra persona está usando su dispositivo: avise a los guardianes.',
  'recovery.renewed':
    'Se ha guardado una versión nueva de su copia de seguridad, así que el plazo de espera ha vuelto a empezar. Ahora termina el {date}, y esta fecha sustituye a cualquier otra anterior. Si no la guardó usted, otra persona está usando su antiguo dispositivo: avise hoy a los guardianes.',
  extended:
    'El plazo de espera de su solicitud se ha ampliado. Ahora está previsto que termine el {date}, y esta fecha sustituye a cualquier otra anterior. Recibirá otro correo cuando termine.',
  'recovery.extended':
    'Su copia de seguridad tiene un plazo de espera más largo de lo habitual, hasta el {date}. Recibirá otro correo cuando termine.',
  ready:
    'El plazo de espera ha terminado. Abra lo que le han dejado antes del {date}. Si le dieron una frase secreta, téngala a mano.',
  'ready.some':
    'El plazo de espera ha terminado para {count} de los {total} elementos. Abra lo que ya está listo antes del {date}. Si le dieron una frase secreta, téngala a mano.',
  'recovery.ready':
    'El plazo de espera ha terminado. Escriba su información memorable antes del {date} para abrir su copia de seguridad.',
  expiring:
    'Tiene algo listo que todavía no ha abierto. Ábralo antes del {date}. Después tendría que presentar otra solicitud y volver a esperar.',
  'will-meeting':
    'Hay un testamento guardado a su nombre. Para que pase a su nuevo dispositivo, más guardianes deben reunirse con usted y confirmar que es suyo. Contacte con ellos.',
  'will-waiting':
    'Su testamento tiene su propio plazo de espera, que termina el {date}. Hasta que se traslade, su dispositivo anterior quizá aún pueda cambiarlo o eliminarlo. Recibirá otro correo cuando termine la espera.',
  'will-ready':
    'La espera de su testamento ha terminado. Abra ahora Wardkeep en su nuevo dispositivo: recibirá el testamento sin abrirlo, o verá qué falta. Hágalo antes del {date}, o tendrá que empezar de nuevo.',
  'will-expiring':
    'Un testamento suyo aún no se ha trasladado. Abra Wardkeep en su nuevo dispositivo antes del {date}. Después, el testamento se quedará en su dispositivo anterior, y tendría que iniciar otra recuperación y volver a esperar.',
  'will-expired':
    'Un testamento suyo no se trasladó antes del {date}, y esta recuperación ya no puede trasladarlo. Su dispositivo anterior quizá aún pueda cambiarlo o eliminarlo. Para recuperarlo, inicie ahora otra recuperación y contacte con sus guardianes. Tendrán que aprobarla, y el plazo de espera empezará de nuevo.',
  'will-stopped':
    'El dispositivo que tiene su testamento lo ha eliminado, lo ha sustituido o ha detenido su recuperación. Si no fue usted, contacte hoy con sus guardianes: pueden anularlo.',
  stopped:
    'Su solicitud se ha detenido desde un dispositivo del titular. Si el titular ha fallecido y otra persona ha usado ese dispositivo, contacte con los guardianes: pueden dejar la detención sin efecto.',
  'recovery.stopped':
    'Su recuperación se ha detenido desde un dispositivo que tiene su copia. Si no fue usted, contacte con sus guardianes: pueden dejar la detención sin efecto.',
  disputed:
    'Algo de lo que solicita está en disputa: el dispositivo del titular consta como robado, o se usó después de la fecha de fallecimiento. Conserve su solicitud y pida a los guardianes que anulen la clave robada para esta solicitud. Después tarda 90 días.',
  'recovery.disputed':
    'Una copia o un testamento a su nombre está en disputa, porque un dispositivo que consta como robado lo modificó o se opuso a su recuperación. Conserve su solicitud y pida a sus guardianes que anulen la clave robada para esta solicitud. Después tarda 7 días.',
  overridden:
    'Los guardianes han anulado la clave robada para su solicitud. Lo que estaba en disputa sigue cerrado hasta el {date}, y entonces su solicitud continúa. Consérvela: una solicitud nueva necesitaría otra anulación.',
  rejected: 'Los guardianes han rechazado su solicitud. Pregúnteles el motivo antes de presentar otra.',
  withdrawn:
    'Su solicitud se ha retirado o se ha sustituido por otra más reciente. Si no lo esperaba, contacte con un guardián.',
  expired: 'Su solicitud ha caducado. Puede presentar otra, que los guardianes tendrán que aprobar de nuevo.',
  'recovery.expired':
    'Su recuperación no se terminó a tiempo y ha caducado. Su dispositivo anterior quizá aún pueda cambiar o eliminar cualquier copia o testamento que tenga. Ya puede iniciar otra recuperación, que los guardianes tendrán que aprobar de nuevo.',

  page: 'Para ver su solicitud, abra esta página en el mismo dispositivo y el mismo navegador con los que la inició:',
  'page.elsewhere':
    'Si su solicitud no aparece, abra Wardkeep donde la inició y traslade desde allí sus claves de Wardkeep. No escriba palabras secretas en esa página anterior.',
  guardians: 'Los guardianes:',
  foot: 'No diga nunca su frase secreta a nadie, ni siquiera a un guardián. Si no presentó esta solicitud, avise a un guardián.',
  'recovery.foot':
    'No diga nunca su información memorable a nadie, ni siquiera a un guardián. Si no inició esta recuperación, avise a un guardián.',
};
