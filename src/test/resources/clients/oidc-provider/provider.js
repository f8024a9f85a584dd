// npm's oidc-provider on a free port of loopback, which it prints. Everybody who comes is Ann, and agrees. It ends with its input.
const { generateKeyPairSync } = require('node:crypto');
const { createServer } = require('node:http');
const { pathToFileURL } = require('node:url');

const SCOPES = 'openid profile email offline_access groups';

function client(id, method, more) {
  return {
    client_id: id,
    client_secret: method === 'none' ? undefined : process.env.SECRET,
    token_endpoint_auth_method: method,
    redirect_uris: ['http://127.0.0.1:4711/signed-in'],
    grant_types: ['authorization_code', 'refresh_token', 'urn:ietf:params:oauth:grant-type:device_code'],
    ...more,
  };
}

async function agree(provider, request, response) {
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId: 'id-of-ann', clientId: params.client_id });
  grant.addOIDCScope(SCOPES);
  await provider.interactionFinished(request, response, { login: { accountId: 'id-of-ann' }, consent: { grantId: await grant.save() } });
}

async function main() {
  const { Provider } = await import(pathToFileURL(require.resolve('oidc-provider')));
  const server = createServer();
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  const issuer = `http://127.0.0.1:${server.address().port}`;
  const provider = new Provider(issuer, {
    clients: [
      client('basic', 'client_secret_basic'),
      client('post', 'client_secret_post'),
      client('public', 'none'),
      client('signed', 'client_secret_basic', { userinfo_signed_response_alg: 'RS256' }),
    ],
    claims: { openid: ['sub'], profile: ['preferred_username'], email: ['email'], groups: ['groups'] },
    findAccount: (context, sub) => ({ accountId: sub, claims: () => ({ sub, preferred_username: 'ann', groups: ['ops'] }) }),
    features: { devInteractions: { enabled: false }, deviceFlow: { enabled: true }, revocation: { enabled: true }, jwtUserinfo: { enabled: true } },
    pkce: { required: () => true },
    cookies: { keys: ['a key of the tests'] },
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  });
  provider.on('server_error', (context, error) => console.error(error));
  const serve = provider.callback();
  server.on('request', (request, response) => request.url.startsWith('/interaction/') ? agree(provider, request, response) : serve(request, response));
  process.stdin.on('end', () => process.exit()).resume();
  console.log(issuer);
}

main();
