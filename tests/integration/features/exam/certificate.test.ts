import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import jsQR from 'jsqr';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { createCertificateHttpHandler } from '../../../../src/features/exam/commands/http.ts';
import type { CertificateView } from '../../../../src/features/exam/jobs.ts';
import { examImageJob } from '../../../../src/features/exam/jobs.ts';
import {
  buildSignedCredentialJson,
  getCredentialDetails,
} from '../../../../src/features/exam/rules/certificate/credential.ts';
import { verifyCertificateFile } from '../../../../src/features/exam/rules/certificate/verify.ts';
import { openCertificateKeyStore } from '../../../../src/features/exam/store/key-store.ts';
import { layoutCertificate } from '../../../../src/features/exam/views/certificate/image.ts';
import { buildIssuerKeysAndRevocations } from '../../../../src/features/exam/views/certificate/verify.ts';
import { convertSvgToPng, renderLayoutSvg } from '../../../../src/infra/render/render.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { PIXEL_PICTURE } from '../../../support/app/workers.ts';
import { qualifyForCertificate } from '../../../support/exam/exam.ts';
import { openExamGroup } from '../../../support/exam/examinees.ts';
import type { GroupOptions } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';
import { PIXEL_PNG } from '../../../support/platforms/echo.ts';
import { getQuorumMain } from '../../../support/processes/process.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';
import { verifyCredentialIndependently } from './independent-verifier.ts';

async function awardCertificate(options?: GroupOptions) {
  const group = await openExamGroup(options);
  const { store } = group;
  const issuer = group.services.issuer!;
  const views: CertificateView[] = [];
  group.workers.stub(examImageJob, (view) => {
    views.push(view);
    return PIXEL_PICTURE;
  });
  const [ana, stranger] = [group.join('ana-1987'), group.join('Ben')];
  await qualifyForCertificate(store, await ana.getLearnerId(), 'page:page');
  await ana.run('/assess certificate');
  const enterName = ana.findControl('Enter name');
  const submitName = (name: string) => ana.fill(enterName, { name });
  await submitName('Zoë O’Neil');
  const json = ana.readFile('.json');
  const png = ana.reply!.blocks.find((block) => block.kind === 'image')!.bytes;
  const serve = createCertificateHttpHandler(issuer, store.certificates, () => group.now);
  return {
    group,
    store,
    issuer,
    views,
    ana,
    stranger,
    submitName,
    json,
    png,
    code: getCredentialDetails(JSON.parse(json)).code,
    async openPage(code: string) {
      const response = await serve(new Request(`https://quorum.example/certificates/${code}`))!;
      return `${response.status} ${await response.text()}`;
    },
    verifyExternally: (text: string) =>
      verifyCredentialIndependently(JSON.parse(text), (url) => serve(new Request(url))!),
    verifyFile: (content: string | Uint8Array, name = 'c.json') =>
      stranger.run('/assess verify', {
        file: [{ name, sizeBytes: content.length, read: async () => Buffer.from(content) }],
      }),
  };
}

it('verifies a certificate by code, file, image and an independent verifier, even after key rotation', async () => {
  const { stranger, json, png, code, verifyFile, verifyExternally, issuer } = await awardCertificate();
  expect(json).not.toContain('ana-1987');
  expect(json).not.toContain((await issuer.rotateKey()).did);
  for (const response of [
    await verifyFile(json),
    await verifyFile(png, 'c.png'),
    await stranger.run(`/assess verify ${code.toUpperCase()}`),
  ])
    expect(response).toMatch(/^Valid.*Zoë O’Neil.*2026-03-02/);
  expect(await verifyExternally(json)).toBe('valid');
  expect(await verifyExternally(json.replace('Zoë', 'Zoe'))).toBe('refused');
});

it('still verifies a certificate after its secret is lost, and never hides a later revocation', async () => {
  const { json, code, store, issuer, group, verifyFile } = await awardCertificate();
  await openCertificateKeyStore(store.certificateKeys, { secretKey: 'old' }).encryptKeys();
  const successor = openCertificateKeyStore(store.certificateKeys, {
    url: issuer.url,
    secretKey: 'new',
    fallbackKey: 'lost',
  });
  Object.assign(group.services, { issuer: successor });
  expect(json).not.toContain((await successor.ensureSigningKey()).did);
  const serve = createCertificateHttpHandler(successor, store.certificates, () => group.now);
  const verifyExternally = () =>
    verifyCredentialIndependently(JSON.parse(json), (url) => serve(new Request(url))!);
  expect(await verifyFile(json)).toMatch(/^Valid/);
  expect(await verifyExternally()).toBe('valid');
  await store.certificates.revoke(code, group.now, true);
  expect(await verifyFile(json)).toContain('was revoked');
  expect(await verifyExternally()).not.toBe('valid');
});

it('rejects a certificate with one byte altered or signed by another issuer [IDENT-5]', async () => {
  const { json, verifyFile, issuer, store, code } = await awardCertificate();
  const issuerDocument = await buildIssuerKeysAndRevocations(issuer, store.certificates, 0);
  for (const { index } of sampleSweep([...json.matchAll(/\w\.?",?\n/g)], 8)) {
    const altered = json.slice(0, index) + (json[index] === '2' ? '3' : '2') + json.slice(index + 1);
    expect((await verifyCertificateFile(Buffer.from(altered), issuerDocument)).status, altered).not.toBe(
      'valid',
    );
  }
  expect(await verifyFile(json.replace('Neil', 'Nail'))).toContain('modified after it was signed');
  const stranger = (await openExamGroup()).services.issuer!;
  expect(
    await verifyFile(
      await buildSignedCredentialJson(
        'Mal',
        { code, serial: 1, at: 0 },
        await stranger.ensureSigningKey(),
        stranger.url,
      ),
    ),
  ).toContain('doesn’t belong to this issuer');
});

it('reports the revocation date of a revoked certificate, even after its holder is erased [IDENT-5]', {
  tags: 'slow',
}, async () => {
  const { group, store, issuer, ana, stranger, json, code, verifyFile, verifyExternally, submitName } =
    await awardCertificate();
  expect(await verifyExternally(json)).toBe('valid');
  expect(await stranger.forgePress(`assess:revoke:${code}`)).toContain('Only the certificate holder');
  group.now += 86_400_000;
  await play(ana, `/assess revoke ${code}`, 'Revoke');
  await issuer.rotateKey();
  await submitName('Zoë Smith');
  const second = ana.readFile('.json');
  expect([await verifyExternally(json), await verifyExternally(second)]).toEqual(['revoked', 'valid']);

  const dee = group.join('Dee', { isManager: true });
  const secondCode = getCredentialDetails(JSON.parse(second)).code;
  const revoke = `assess:revoke:${secondCode}`;
  expect(await dee.visit({ workspaceId: 'elsewhere' }).forgePress(revoke)).toContain(
    'Only the certificate holder',
  );
  await dee.forgePress(revoke);
  expectRejection(dee.reply, 'expired');
  await play(dee, `/assess revoke ${secondCode}`, 'Revoke');
  await expect(submitName('Zoë')).rejects.toThrow('pass the knowledge exam again');
  await store.learners.erase(await ana.getLearnerId());
  expect(await verifyFile(json)).toContain('revoked on 2026-03-03');
  expect(await store.certificates.get(code)).toMatchObject({ learner: null, credential: null });
});

it('explains what is wrong with an invalid name or verification input', async () => {
  const { submitName, stranger, verifyFile, png, json } = await awardCertificate();
  await expect(submitName('a'.repeat(500))).rejects.toThrow(inOrder(60, 500));
  for (const name of ['<b>Ana</b>', '**Ana**', '@everyone', ' '])
    await expect(submitName(name)).rejects.toThrow('Markup, links and emoji aren’t allowed');
  await expect(stranger.run('/assess verify rubbish')).rejects.toThrow('looks like');
  await expect(stranger.run('/assess verify 0000-0000-0000-0000')).rejects.toThrow(
    'hasn’t issued a certificate',
  );
  for (const garbage of ['null', '{"a":1}', png.subarray(0, 200)])
    expect(await verifyFile(garbage)).toContain('isn’t a Quorum certificate');
  expect(await verifyFile('')).toContain('is empty');
  expect(await verifyFile(Buffer.from(json, 'latin1'))).toMatch(/damaged/);
  expect(await verifyFile(Buffer.from(`\ufeff${json}\r\n`, 'utf16le'))).toContain('awarded to “Zoë O’Neil”');
  expect(await verifyFile(PIXEL_PNG, 'c.png')).toContain('doesn’t contain a signature');
});

it("verifies a certificate on the command line using only the issuer's published file", {
  tags: 'slow',
}, async ({ skip }) => {
  skip(process.env.TEST_ENGINE === 'postgres', 'passes the file’s URL to the command');
  const { group, png, code } = await awardCertificate({ isOnDisk: true });
  const folder = group.folder!;
  const runCli = (line: string, env = {}) =>
    spawnSync(process.execPath, [getQuorumMain(), 'certificate', ...line.split(' ')], {
      cwd: folder,
      env,
      encoding: 'utf8',
    });
  const issuerEnv = { DATABASE_URL: group.databaseUrl };
  writeFileSync(join(folder, 'c.png'), png);
  // This is what `>` writes in Windows PowerShell.
  writeFileSync(join(folder, 'issuer.json'), `\ufeff${runCli('issuer', issuerEnv).stdout}`, 'utf16le');
  expect(runCli('verify c.png --issuer issuer.json')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Zoë'),
  });
  expect(runCli('verify c.png')).toMatchObject({ status: 2, stderr: expect.stringContaining('--issuer') });
  runCli(`revoke ${code}`, issuerEnv);
  expect(runCli('verify c.png', issuerEnv)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('revoked on'),
  });
});

it('names the holder where Open Badges viewers look, and still verifies an earlier certificate', async () => {
  const { json, code } = await awardCertificate();
  expect(JSON.parse(json)).toMatchObject({
    description: expect.stringMatching(`^Unproctored.*https://quorum.example/certificates/${code}$`),
    credentialSubject: { identifier: [{ identityType: 'name', identityHash: 'Zoë O’Neil' }] },
  });
  const earlier = readFileSync('tests/fixtures/upgrade/certificate-0.1.0.json');
  const keys = [JSON.parse(earlier.toString()).issuer.id];
  expect(earlier.toString()).toContain('"ext:name"');
  expect(getCredentialDetails(JSON.parse(earlier.toString())).criteria).toContain(
    'Found hidden bugs in two protocols',
  );
  expect((await verifyCertificateFile(earlier, { keys, revoked: {}, asOf: '' })).status).toBe('valid');
});

it('draws a QR code that can be scanned from a compressed preview at chat size', {
  tags: 'slow',
}, async () => {
  const { views, code } = await awardCertificate();
  const view = views[0]!;
  expect(view.pageUrl).toBe(`https://quorum.example/certificates/${code}`);
  for (const site of ['quorum.example', 'interview-preparation.engineering.eu-west-1.example.com/quorum']) {
    // The code is fixed, because this decoder fails on a rare random one.
    const pageUrl = `https://${site}/certificates/1f4c-88d0-b7e2-53a9`;
    const layout = layoutCertificate({ ...view, pageUrl });
    expect(layout.texts.map(({ text }) => text).join('\n')).toMatch(
      new RegExp(`Unproctored.*unsupervised.*\nVerify at ${pageUrl}`),
    );
    const { bytes } = await convertSvgToPng(await renderLayoutSvg(layout));
    const preview = await sharp(bytes).resize(550).jpeg({ quality: 70 }).toBuffer();
    const { data, info } = await sharp(preview).ensureAlpha().raw().toBuffer({ resolveWithObject: true });
    const options = { inversionAttempts: 'dontInvert' } as const;
    expect(jsQR.default(new Uint8ClampedArray(data), info.width, info.height, options)?.data).toBe(pageUrl);
  }
});

it('says that there is no verification page when the bot has no public address', async () => {
  const { ana, group, store, views } = await awardCertificate();
  Object.assign(group.services, { issuer: openCertificateKeyStore(store.certificateKeys) });
  expect(await ana.run('/assess certificate')).toContain('it has no public address');
  expect(JSON.stringify(layoutCertificate(views.at(-1)!).texts)).not.toContain('http');
});

it('shows on a public page whether a certificate is valid, revoked or unknown', async () => {
  const { openPage, code, store, issuer, ana, stranger, group } = await awardCertificate();
  expect(await openPage(code.toUpperCase())).toMatch(/^200.*Valid certificate.*Zoë O’Neil.*Unproctored/s);
  for (const unknown of ['0000-0000-0000-0000', '<script>', ''])
    expect(await openPage(unknown)).toMatch(/^404(?!.*script).*Unknown certificate/s);

  const other = await store.certificates.reserve(await stranger.getLearnerId(), {
    code: 'aaaa-0000-0000-0000',
    scope: 'page:page',
    at: 0,
  });
  await store.certificates.saveCredential(
    other.code,
    await buildSignedCredentialJson('<img src=x>', other, await issuer.ensureSigningKey(), issuer.url),
  );
  expect(await openPage(other.code)).toContain('<bdi>&lt;img src=x&gt;</bdi>');
  await store.certificates.revoke(other.code, group.now, false);
  expect(await openPage(other.code)).toMatch(/^200(?!.*img).*Revoked certificate.*revoked on 2026-03-02/s);

  await store.certificateKeys.delete((await issuer.ensureSigningKey()).did);
  expect(await openPage(code)).toMatch(/can’t be confirmed.*doesn’t match any key/s);
  await store.learners.erase(await ana.getLearnerId());
  expect(await openPage(code)).toMatch(/^200(?!.*Zoë).*name isn’t stored here/s);
});
