import type { Messages } from './en.js';

/** Spanish version of `en.ts`. */
export const es: Messages = {
  'subject.recovery.opened': 'Alguien intenta recuperar su copia de seguridad',
  'subject.recovery.certified': 'Sus guardianes han aprobado una recuperación',
  'subject.recovery.soon': 'Queda menos de una semana para detener una recuperación',
  'subject.recovery.ready': 'Su copia de seguridad aún no se ha recuperado',
  'subject.recovery.released': 'Se ha entregado su copia de seguridad',
  'subject.recovery.ended': 'La recuperación de su copia se ha cerrado',
  'subject.recovery.overruled': 'Una recuperación en disputa sigue adelante',
  'subject.inheritance.opened': 'Alguien ha solicitado su herencia',
  'subject.inheritance.certified': 'Sus guardianes creen que usted ha fallecido',
  'subject.inheritance.soon': 'Queda menos de una semana para detener una solicitud de herencia',
  'subject.inheritance.ready': 'Un solicitante ya puede abrir su copia de seguridad',
  'subject.inheritance.released': 'Su copia de seguridad se ha entregado como herencia',
  'subject.inheritance.ended': 'La solicitud de herencia sobre su copia se ha cerrado',
  'subject.inheritance.overruled': 'Una solicitud de herencia en disputa sigue adelante',
  'subject.will.certified': 'Su plan de herencia va a pasar a otro dispositivo',
  'subject.will.soon': 'Su plan de herencia puede trasladarse en menos de una semana',
  'subject.will.ready': 'Su plan de herencia ya puede trasladarse',
  'subject.will.released': 'Su plan de herencia ha pasado a otro dispositivo',
  'subject.will.ended': 'Su plan de herencia ya no se traslada',
  'subject.will.overruled': 'El traslado en disputa de su plan de herencia sigue adelante',
  'subject.restore.afresh': 'Sus guardianes han perdido cambios recientes: repítalos',
  'subject.restore.older': 'Su copia ha vuelto a una versión anterior: guárdela de nuevo',
  'subject.death.asked': 'Han comunicado su fallecimiento: confirme que sigue aquí',
  'subject.winding-down.closing': 'Sus guardianes cesan su actividad: traslade su copia',
  'subject.loss.lost': 'Se ha perdido una copia suya: guárdela de nuevo',
  'subject.reshare.left-behind': 'Su copia de seguridad se ha perdido: cree otra',
  'subject.changed.owner': 'Sus guardianes han cambiado',
  'subject.changed.others': 'Nuevas direcciones que conviene guardar',
  'subject.stopped.threatened': 'Una solicitud sigue en curso para otra de sus copias',
  'subject.stopped.released': 'Se detuvo una solicitud, pero tarde para una de sus copias',
  'subject.disputed': 'Una solicitud de su copia está en disputa',
  'subject.overridden': 'Sus guardianes creen que otra persona tiene su dispositivo',
  'subject.change.erasing': 'Sus guardianes van a borrar una copia cerrada',
  'subject.change.deleted': 'Se ha eliminado una de sus copias',
  'subject.change.replaced': 'Se ha sustituido una de sus copias',
  'subject.change.loosened': 'Han cambiado las condiciones de su copia',
  'subject.change.readdressed': 'Ha cambiado su dirección de avisos',
  'subject.home': 'La aplicación tiene otra dirección: traslade sus claves',
  'subject.yearly': 'La revisión anual de su copia',
  'subject.rehearsal': 'Se ha puesto a prueba su información memorable',
  'subject.code': '{code} es su código de confirmación',
  'subject.others.certified': 'Se ha solicitado una herencia en cuyo plan figura usted',
  'subject.others.soon': 'El plazo de espera de una herencia termina en menos de una semana',
  'subject.others.ready': 'Una herencia sigue sin abrirse',
  'subject.others.released': 'Se ha entregado una herencia',
  'subject.others.ended': 'Se ha cerrado una solicitud de herencia',
  'subject.others.disputed': 'Una solicitud de herencia está en disputa',
  'subject.others.silent': 'Alguien que le incluyó en su plan podría haber fallecido',
  'subject.others.answered': 'La persona dada por fallecida ha respondido',
  'subject.others.unheard': 'Alguien que le incluyó en su plan debe trasladar su copia',
  reminder: 'Recordatorio: {subject}',

  'recovery.opened':
    'Alguien que dice ser usted ha pedido su copia de seguridad a sus guardianes de {federation}. Un guardián ya lo ha aprobado. No se entregará nada hasta que lo aprueben suficientes guardianes.',
  'recovery.certified':
    'Sus guardianes de {federation} han aprobado una solicitud para recuperar su copia de seguridad. Podrá entregarse a partir del {date}.',
  'recovery.certified.undated':
    'Sus guardianes de {federation} han aprobado una solicitud para recuperar su copia de seguridad. Aún no hay fecha, porque los guardianes han tenido que restaurar sus máquinas. Podría entregarse en cuanto terminen.',
  'recovery.soon':
    'Su copia de seguridad en {federation} podrá entregarse en menos de una semana, a partir del {date}.',
  'recovery.ready':
    'Su copia de seguridad en {federation} puede recuperarse desde el {date}, pero aún no se ha abierto. La solicitud caduca en unas semanas y entonces haría falta otra.',
  'recovery.released':
    'Sus guardianes de {federation} han empezado a entregar su copia de seguridad a quien la solicitó. El dispositivo de esa persona puede sustituirla después por una nueva versión, sin que usted reciba otro correo.',
  'recovery.ended':
    'La solicitud para recuperar su copia en {federation} se ha detenido, rechazado o retirado, o ha caducado.',
  'recovery.overruled':
    'Una solicitud para recuperar su copia en {federation} se detuvo desde uno de sus dispositivos. Sus guardianes creen que ese dispositivo está en otras manos. A partir del {date}, ya no podrá detener la solicitud.',
  'inheritance.opened':
    'Alguien ha comunicado a sus guardianes de {federation} que usted ha fallecido y ha solicitado su copia de seguridad. Un guardián ha hablado con esa persona. No se entregará nada hasta que los guardianes verifiquen el fallecimiento y termine el plazo de espera.',
  'inheritance.certified':
    'Sus guardianes de {federation} han aceptado pruebas de su fallecimiento. Su copia podrá entregarse al solicitante a partir del {date}.',
  'inheritance.certified.undated':
    'Sus guardianes de {federation} han aceptado una prueba de su fallecimiento. Aún no hay fecha, porque los guardianes han tenido que restaurar sus máquinas. Su copia de seguridad podría entregarse al solicitante en cuanto terminen.',
  'inheritance.soon':
    'Su copia en {federation} podrá entregarse como herencia en menos de una semana, a partir del {date}.',
  'inheritance.ready': 'El solicitante puede abrir su copia en {federation} desde el {date}, pero aún no lo ha hecho.',
  'inheritance.released': 'Sus guardianes de {federation} han empezado a entregar su copia como herencia.',
  'inheritance.ended':
    'La solicitud de herencia sobre su copia en {federation} se ha detenido, rechazado o retirado, o ha caducado.',
  'inheritance.overruled':
    'Una solicitud de herencia sobre su copia en {federation} se detuvo desde uno de sus dispositivos. Sus guardianes creen que usted ha fallecido y que ese dispositivo está en otras manos. A partir del {date}, ya no podrá detener la solicitud.',
  'will.certified':
    'Sus guardianes de {federation} han aprobado una recuperación en otro dispositivo. A partir del {date}, ese dispositivo podrá controlar lo que usted dejó solo a sus herederos. No podrá leerlo, pero sí sustituirlo o eliminarlo.',
  'will.certified.undated':
    'Sus guardianes de {federation} han aprobado una recuperación en un dispositivo nuevo, que tomará el control de lo que dejó solo a sus herederos. No puede leerlo, pero podría sustituirlo o eliminarlo. Aún no hay fecha, porque los guardianes han tenido que restaurar sus máquinas. Podría ocurrir en cuanto terminen.',
  'will.soon':
    'A partir del {date}, otro dispositivo podrá controlar lo que usted dejó a sus herederos en {federation}.',
  'will.ready':
    'La espera para trasladar su plan de herencia en {federation} terminó el {date}, pero el nuevo dispositivo aún no lo ha recogido. La solicitud caduca 30 días después de esa fecha.',
  'will.released':
    'Otro dispositivo controla ahora lo que usted dejó a sus herederos en {federation}. No se ha abierto, y su dispositivo anterior ya no puede cambiarlo.',
  'will.ended':
    'La solicitud para trasladar su plan de herencia en {federation} se detuvo, se rechazó, se retiró o ha caducado. Lo que usted dejó solo a sus herederos sigue en su dispositivo anterior.',
  'will.overruled':
    'El traslado de su plan de herencia en {federation} se detuvo desde uno de sus dispositivos. Sus guardianes creen que lo tiene otra persona. A partir del {date}, ya no podrá detener el traslado.',
  'restore.afresh':
    'Sus guardianes de {federation} perdieron varias de sus máquinas y las han restaurado desde archivos. Pueden haber olvidado lo que usted hizo desde el {date}. Si otro guardián indica una fecha anterior, use esa.\n\nRepita hoy lo que haya hecho desde entonces: detener o pausar una solicitud, dar señales de vida, cambiar sus condiciones o herederos, y guardar, recuperar o eliminar una copia. Todos los plazos de espera han vuelto a empezar y duran al menos siete días desde ese momento.',
  'restore.older':
    'Sus guardianes de {federation} perdieron la última versión de una de sus copias y han restablecido la versión del {date}. Contiene lo que guardó entonces y se abre con la información memorable o la frase secreta de aquel momento. Necesita una solicitud nueva, que debe cumplir las condiciones de ambas versiones.\n\nVuelva a guardar hoy esta copia, sobre todo si otra persona puede conocer sus palabras anteriores.',
  'death.asked':
    'Han comunicado a uno de sus guardianes de {federation} que usted ha fallecido. Confirme que sigue aquí antes del {date}. De lo contrario, se avisará a las personas de su plan de herencia. Esto, por sí solo, no entrega nada.',
  'winding-down.closing':
    'Sus guardianes de {federation} han decidido cerrar su federación. Conservan su copia, pero no aceptan copias nuevas. Guarde pronto su secreto con otros guardianes, mientras queden suficientes de los actuales. Si no tienen noticias suyas antes del {date}, avisarán a las personas de su plan de herencia.',
  'loss.lost':
    'Muy pocos de sus guardianes de {federation} conservan su parte de la última versión de al menos una de sus copias de seguridad. Ni usted ni sus herederos pueden recuperarla ahora, y la pérdida puede ser definitiva.',
  'reshare.left-behind':
    'Sus guardianes de {federation} han renovado sus claves, pero no han podido conservar la última versión de su copia: muy pocos tenían aún una parte intacta. Ni usted ni sus herederos pueden abrirla ya. Nadie más ha obtenido acceso a ella. Si la había renovado, pregúnteles si queda una versión anterior.',
  rehearsal:
    'El {date}, un dispositivo con su clave de Wardkeep pidió a los guardianes de {federation} que comprobaran su información memorable. No se ha entregado nada.',
  'act.rehearsal':
    'Si fue usted, no tiene que hacer nada. Si no, alguien tiene su dispositivo o su archivo de claves. Hable con sus guardianes y recupere su copia en un dispositivo nuevo.',
  'changed.owner': 'Sus guardianes de {federation}, sus direcciones o sus reglas han cambiado. Ahora son estos:',
  'changed.fewer':
    'Salvo que sus condiciones exijan más, ahora basta con {now} de ellos para aprobar una solicitud; antes hacían falta {before}.',
  'changed.address': 'Si la aplicación Wardkeep le pide la dirección de un guardián, escriba en ella esta: {address}',
  'changed.papers':
    'Su kit de recuperación y sus cartas siguen funcionando, pero imprímalos de nuevo cuando pueda. Sus herederos también reciben las nuevas direcciones, si usted indicó su correo. En su mensaje no aparece el nombre de usted.',
  'changed.others':
    'Alguien dio su dirección de correo a los guardianes de {federation} para que puedan contactar con usted. Los guardianes, sus direcciones o sus reglas han cambiado. Estos son sus datos actuales:',
  'others.certified':
    'Una persona le incluyó en su plan de herencia. Los guardianes de {federation} han aceptado pruebas de su fallecimiento. Lo que dejó podrá entregarse a partir del {date}.',
  'others.certified.undated':
    'Alguien le nombró en su plan de herencia. Los guardianes de {federation} han aceptado una prueba del fallecimiento de esa persona. Lo que dejó podrá entregarse tras un plazo de espera. Aún no hay fecha, porque los guardianes han tenido que restaurar sus máquinas.',
  'others.soon':
    'Una persona le incluyó en su plan de herencia. Lo que dejó en {federation} podrá entregarse en menos de una semana, a partir del {date}.',
  'others.ready':
    'Una persona le incluyó en su plan de herencia. Lo que dejó en {federation} está listo desde el {date}, pero aún no se ha abierto. Quien presentó la solicitud debe abrirlo en el mismo dispositivo y navegador. La solicitud puede caducar 90 días después de esa fecha.',
  'others.released':
    'Una persona le incluyó en su plan de herencia. Los guardianes de {federation} han empezado a entregar lo que dejó.',
  'others.ended':
    'La solicitud de herencia en {federation} se ha detenido, rechazado o retirado, o ha caducado. Por ahora no se entrega nada.',
  'others.disputed':
    'La solicitud de herencia en {federation} está en disputa. Por ahora no se entrega nada. Continuará 90 días después de que los guardianes anulen para ella la clave del titular.',
  'others.silent':
    'Una persona le incluyó en su plan de herencia. Han comunicado su fallecimiento a un guardián de {federation}, y lleva dos semanas sin responder. Esto, por sí solo, no entrega nada.',
  'others.answered':
    'Le avisamos de que una persona que le incluyó en su plan de herencia podría haber fallecido. Los guardianes de {federation} ya han tenido noticias de ella, o de alguien que usa su dispositivo.',
  'others.unheard':
    'Una persona le incluyó en su plan de herencia. Sus guardianes de {federation} cesan su actividad y llevan dos meses sin noticias suyas. Si puede, pídale que cree pronto una copia con otros guardianes.',

  'stopped.threatened':
    'Se detuvo una solicitud en {federation} desde uno de sus dispositivos. Aún puede alcanzar otra copia que tiene esta dirección de correo, porque cada dispositivo solo la detiene para sus propias copias.',
  'stopped.released':
    'Se detuvo una solicitud en {federation} desde uno de sus dispositivos. Sin embargo, otra copia que tiene esta dirección de correo se entregó al solicitante.',
  disputed:
    'Una solicitud de su copia en {federation} está en disputa: se detuvo desde un dispositivo que consta como robado. Por ahora no se entrega nada. Si sus guardianes anulan ese dispositivo para esta solicitud, continuará a los 7 días, o a los 90 si es una herencia.',
  overridden:
    'Alguien ha solicitado su copia en {federation}, y sus guardianes creen que el dispositivo que la tiene o la tuvo está en manos ajenas. A partir del {date}, ese dispositivo ya no podrá detener la solicitud, y los cambios hechos con él podrán anularse. Puede que sus nuevos cambios ya se rechacen.',
  'also.wills':
    'Esto también afecta al control de lo que dejó solo a sus herederos. El solicitante no puede leerlo, pero con el control puede sustituirlo o eliminarlo.',
  'also.sooner':
    'Sin embargo, la solicitud puede alcanzar otra cosa que guarda con estos guardianes antes, a partir del {sooner}. Si quiere detenerla, no espere a la fecha posterior.',
  'also.sooner.others':
    'Sin embargo, otra cosa en cuyo plan figura usted puede entregarse antes, a partir del {sooner}.',
  'also.threatened':
    'La solicitud aún no ha alcanzado todo lo que guarda con estos guardianes. Si no es suya, deténgala ahora.',
  'change.erasing':
    'El {date}, un guardián de {federation} se reunió con alguien que tenía documentos a su nombre, y aceptó borrar una copia eliminada o una versión sustituida. Cuando lo acepten suficientes guardianes, se borrará para siempre.',
  'change.deleted':
    'El {date}, un dispositivo con su clave de Wardkeep eliminó una o varias de sus copias en {federation}. Eso solo las cierra. Sus guardianes las conservan, y pueden ayudarle a recuperarlas, hasta que usted se reúna con ellos para que las borren.',
  'change.replaced':
    'El {date}, un dispositivo con su clave de Wardkeep guardó una nueva versión de una o varias de sus copias en {federation}. Sus guardianes conservan la versión anterior, y pueden ayudarle a recuperarla, hasta que usted se reúna con ellos para que la borren.',
  'change.loosened':
    'El {date}, un dispositivo con su clave de Wardkeep cambió los herederos o relajó las condiciones de una o varias de sus copias en {federation}. Las condiciones menos estrictas se aplican tras {recovery} días para una recuperación, y tras {heirs} días para una herencia.',
  'change.readdressed':
    'El {date}, un dispositivo con su clave de Wardkeep quitó esta dirección de correo de una o varias de sus copias en {federation}. Sus avisos dejarán de llegar aquí {heirs} días después.',
  'change.more':
    'Esto se suma al cambio del correo anterior. Puede haber habido más cambios de este tipo ese mismo día, así que revise cada copia.',
  home: 'Sus guardianes de {federation} han acordado una nueva dirección para la aplicación Wardkeep: {url}\nLa gestiona {holder}, que podría leer lo que usted escriba en ella.\n\nEsto no cambia nada en su copia. Pero las claves de Wardkeep con las que usted detiene una solicitud falsa siguen donde usaba antes la aplicación, así que trasládelas. Si solo usa Wardkeep dentro de un monedero o en la línea de comandos, no hay nada que trasladar.',
  'home.after':
    'Después, imprima un nuevo kit de recuperación y nuevas cartas para sus herederos. Si la página anterior ya no se abre, importe su archivo de claves o recupere su copia en la nueva dirección.',
  'link.no-home':
    'Este enlace abre la página de un guardián, porque los guardianes aún no han acordado dónde se publica la aplicación Wardkeep. No escriba en ella palabras secretas. Para lo que esa página no pueda hacer, llame a un guardián.',
  yearly:
    'Hace más de un año guardó una copia con los guardianes de {federation}. Dedique dos minutos a abrir esta página, o su monedero, en el dispositivo que la tiene:',
  'yearly.off': 'Para desactivar este correo anual, abra el enlace siguiente. Seguirá recibiendo todos los avisos.',
  'when.claim': 'La solicitud se abrió el {since}.',
  'when.finished': 'Esto ocurrió el {finished}. La solicitud se abrió el {since}.',
  'when.death': 'Este guardián recibió la noticia el {since}.',
  'when.restore': 'Los guardianes dieron este paso el {since}.',
  'when.winding-down': 'Los guardianes decidieron cesar su actividad el {since}.',
  'when.checked': 'Esta era la situación el {since}.',
  'when.changed': 'El cambio se registró el {since}.',

  'act.no-keys':
    'Si esa página no tiene sus claves, abra Wardkeep como lo hacía antes, desde su icono o en la dirección de su kit de recuperación, y detenga allí la solicitud, para lo que no hacen falta palabras secretas.',
  'act.blocked':
    'Puede que no baste con detenerla ahí: sus guardianes han bloqueado su dispositivo porque creen que lo tiene otra persona. Si la solicitud no es suya, llámelos hoy. Pueden rechazarla y levantar el bloqueo.',
  'act.blocked.pause':
    '¿Necesita tiempo para hablar con sus guardianes? Pause la solicitud una semana desde cualquier navegador:',
  'act.pause':
    '¿No tiene ese dispositivo a mano? Pause la solicitud una semana desde cualquier navegador y llame a sus guardianes:',
  'act.stopped.threatened':
    'Abra esta página en cada uno de sus otros dispositivos y detenga también allí la solicitud:',
  'act.stopped.released':
    'Si la solicitud no era suya, mueva esos fondos o cambie ese secreto de inmediato. Para ver de qué copia se trata, abra esta página en cada uno de sus dispositivos:',
  'act.disputed':
    'Si la solicitud es suya, pida a sus guardianes que anulen para ella la clave robada. Si no, llámelos hoy para que la rechacen. Para ver los detalles, abra esta página:',
  'act.overridden':
    'Si usted no lo ha pedido, llame hoy a sus guardianes y reúnase con ellos. Solo ellos pueden corregirlo. Para ver los detalles, abra esta página en un dispositivo que tenga su copia:',
  'act.change':
    'Si fue usted, no tiene que hacer nada. Si no, alguien tiene su dispositivo o su archivo de claves: llame hoy a sus guardianes, dígales desde cuándo y recupere su copia en un dispositivo nuevo. Sus copias aparecen aquí:',
  'act.home':
    '1. Pregunte a dos de sus guardianes si esta dirección es correcta. Use los contactos que ya tiene, porque cualquiera puede enviar un correo como este.\n2. Abra Wardkeep como lo hacía antes, desde su icono o en la dirección de su kit de recuperación, y exporte sus claves. No escriba allí palabras secretas.\n3. Importe las claves aquí:',
  'act.yearly':
    '1. Confirme que sigue aquí. Si sus guardianes pasan bastante más de un año sin noticias suyas, sus herederos tendrían que esperar el doble.\n2. Ponga a prueba su información memorable o su frase secreta, mientras aún puede elegir otra.\n\nSi ya no tiene ese dispositivo, recupere su copia en uno nuevo.',
  'act.yearly.wordless':
    'Confirme que sigue aquí. Si sus guardianes pasan bastante más de un año sin noticias suyas, puede que sus herederos tengan que esperar más.\n\nSi ya no tiene ese dispositivo, recupere su copia en uno nuevo.',
  'act.will.open':
    'Si fue usted, abra Wardkeep en el nuevo dispositivo en los 30 días siguientes a esa fecha. Si no, abra esta página en el dispositivo que tiene su plan y detenga la solicitud:',
  'act.will.ready':
    'Si fue usted, abra ahora Wardkeep en el nuevo dispositivo. Si no, abra esta página en el dispositivo que tiene su plan y detenga la solicitud:',
  'act.will.released':
    'Si fue usted, revise los herederos y condiciones. Si no, llame hoy a sus guardianes. Para ver los detalles, abra esta página:',
  'act.restore.open':
    'Abra esta página en un dispositivo que tenga su copia. Si no tiene ninguno, llame a un guardián.',
  'act.death.open':
    'Para confirmar que sigue aquí, abra esta página en un dispositivo que tenga su copia. Si no tiene ninguno, llame a un guardián.',
  'act.winding-down.open': 'Para ver el estado de su copia, abra esta página en un dispositivo que la tenga:',
  'act.loss.open':
    'Conserve su secreto y vuelva a guardarlo hoy. Si ya no lo tiene, llame a sus guardianes: puede que sus archivos aún contengan las partes que faltan. Para ver qué se ha perdido, abra esta página en un dispositivo que tenga sus copias:',
  'act.reshare.open': 'Cree otra copia ahora, mientras aún conserva su secreto:',
  'act.recovery.open':
    'Si ha sido usted, no tiene que hacer nada. Si no, abra esta página en un dispositivo que tenga su copia y detenga la solicitud:',
  'act.recovery.ready':
    'Si ha sido usted, termine la recuperación en el dispositivo donde la inició. Si no, abra esta página en un dispositivo que tenga su copia y detenga la solicitud:',
  'act.recovery.released':
    'Si no ha sido usted, mueva sus fondos o cambie el secreto de inmediato. Para ver los detalles, abra esta página en un dispositivo que tenga su copia:',
  'act.inheritance.open':
    'Si usted es el titular y está leyendo esto, la solicitud es un error o un fraude. Avise hoy a sus guardianes, porque un dispositivo denunciado como robado quizá no pueda detenerla. Abra esta página en un dispositivo que tenga su copia y detenga la solicitud:',
  'act.inheritance.released':
    'Si usted es el titular y está leyendo esto, mueva sus fondos o cambie el secreto de inmediato. Para ver los detalles, abra esta página en un dispositivo que tenga su copia:',
  'act.overruled':
    'Si fue usted quien detuvo la solicitud, llame hoy a sus guardianes y reúnase con ellos. Solo ellos pueden corregirlo. Para ver los detalles, abra esta página en un dispositivo que tenga su copia:',
  'act.ended.blocked':
    'Su dispositivo sigue bloqueado, porque sus guardianes creen que lo tiene otra persona. Si es así, inicie una nueva recuperación. Si no, llámelos hoy para que levanten el bloqueo. Para ver los detalles, abra esta página:',
  'act.ended':
    'No tiene que hacer nada respecto a esta solicitud. Los avisos sobre cualquier otra siguen vigentes. Para ver los detalles, abra esta página en un dispositivo que tenga su copia:',
  'act.changed.owner':
    'Abra este enlace en el dispositivo que tiene su copia. Le indica a Wardkeep dónde están ahora los guardianes, para que usted compruebe que la conservan. En un dispositivo nuevo, ábralo antes de usar su archivo de claves o su kit de recuperación. Si se rechaza alguno de los dos, llame a un guardián.',
  'act.changed.others':
    'Guarde este correo. Si tiene una carta de Wardkeep, o la recibe más adelante, sigue siendo válida. Abra este enlace antes de escribir el código de la carta, porque le indica a Wardkeep dónde están ahora los guardianes:',
  'act.others.open':
    'Si sabe que esa persona vive, llame ahora a un guardián. Para saber qué ocurre a continuación, visite:',
  'act.others.ended': 'No tiene que hacer nada. Para saber más sobre Wardkeep, visite:',

  code: 'Su código de confirmación es: {code}\n\nEscríbalo en el dispositivo que tiene su copia para confirmar que sus guardianes de {federation} pueden avisarle en esta dirección. Si no ha pedido ningún código, puede ignorar este correo.',
  guardians: 'También puede contactar directamente con los guardianes:',
  foot: 'Leer este correo o abrir su enlace no cambia nada. Los guardianes nunca le pedirán su información memorable ni una frase secreta.',
};
