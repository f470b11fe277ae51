/** The buttons and forms that issue, revoke and verify certificates. */

import { requireDefined } from '@quorum/util';
import { assertFullAccountAccess } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import {
  type AuthorizationPolicy,
  allowAll,
  getFormFieldValue,
  PermissionError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { buttons, type Reply, reply } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import { issueCertificate } from '../flows/certificate.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import {
  buildCertificateReply,
  buildHolderNameForm,
  buildRevocationWarning,
  buildRevokedReply,
  showCertificate,
} from '../views/certificate/holder.ts';
import { buildVerifyForm, loadCertificateByCode, showVerification } from '../views/certificate/verify.ts';
import { canManageCertificate } from '../views/oversight.ts';

export const revokeCertificatePolicy: AuthorizationPolicy<ExamServices, { readonly code: string }> = {
  audienceDescription: 'the certificate holder or the administrators who are responsible for the exam',
  async check({ code }, context) {
    assertFullAccountAccess(context);
    const certificate = await loadCertificateByCode(code, context);
    if (certificate.learner !== context.learner.id && !(await canManageCertificate(certificate, context)))
      throw new PermissionError(
        'Only the certificate holder or an administrator of the workspace where the exam was taken can revoke it. If it was taken in a direct message, so can an administrator of a server where the holder studies.',
      );
  },
};

export async function askToConfirmRevocation(input: string, context: ExamContext): Promise<Reply> {
  const certificate = await loadCertificateByCode(input, context);
  if (certificate.revokedAt !== null) return buildRevokedReply(certificate);
  const button = { action: examActions.revoke.id({ code: certificate.code }), label: 'Revoke' };
  return reply(
    buildRevocationWarning(certificate, context.learner.id),
    buttons(await offerConfirmation(button, context)),
  );
}

export const certificateHandlers = {
  certificate: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => showCertificate(context),
  },
  name: {
    policy: allowAll,
    ackMode: 'form',
    form: buildHolderNameForm,
    run: async (interaction, context) =>
      buildCertificateReply(await issueCertificate(getFormFieldValue(interaction, 'name'), context)),
  },
  revoke: {
    policy: {
      audienceDescription: revokeCertificatePolicy.audienceDescription,
      check: ({ args }, context) => revokeCertificatePolicy.check(args, context),
    },
    ackMode: 'update',
    requiresConfirmation: true,
    async run({ args }, context) {
      const { code, learner } = await loadCertificateByCode(args.code, context);
      const revoked = await context.store.certificates.revoke(
        code,
        context.now(),
        learner === context.learner.id,
      );
      return buildRevokedReply(requireDefined(revoked, 'the revoked certificate'));
    },
  },
  verify: {
    policy: allowAll,
    ackMode: 'form',
    form: buildVerifyForm,
    run: (interaction, context) => showVerification(getFormFieldValue(interaction, 'code'), context),
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;
