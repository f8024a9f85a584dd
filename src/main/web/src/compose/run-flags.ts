/** What the flags of `docker run` are in a service of a compose file. A dot leads into a key. */

const pairs = (text: string): Map<string, string> =>
  new Map(text.trim().split(/\s+/).map((pair) => pair.split('=')).map(([flag = '', key = flag.replaceAll('-', '_')]) => [flag, key]));

export const SHORT = pairs('a=attach c=cpu-shares d=detach e=env h=hostname i=interactive l=label m=memory p=publish P=publish-all q=quiet t=tty u=user v=volume w=workdir');

/** The flags without a value. Those without a key have no counterpart. */
export const SWITCHES = pairs(`init privileged read-only tty oom-kill-disable interactive=stdin_open no-healthcheck=healthcheck.disable
  detach= quiet= rm= publish-all= sig-proxy= disable-content-trust= use-api-socket= help=`);

export const TEXTS = pairs(`hostname domainname user restart platform runtime ipc pid uts isolation mac-address shm-size stop-signal cgroup-parent cpus
  name=container_name workdir=working_dir memory=mem_limit memory-reservation=mem_reservation memory-swap=memswap_limit cpuset-cpus=cpuset
  userns=userns_mode cgroupns=cgroup pull=pull_policy log-driver=logging.driver health-cmd=healthcheck.test health-interval=healthcheck.interval
  health-timeout=healthcheck.timeout health-start-period=healthcheck.start_period health-start-interval=healthcheck.start_interval`);

export const NUMBERS = pairs('cpu-shares cpu-period cpu-quota pids-limit oom-score-adj memory-swappiness=mem_swappiness health-retries=healthcheck.retries');

export const LISTS = pairs(`cap-add cap-drop dns dns-search dns-opt expose tmpfs security-opt group-add env-file label-file dns-option=dns_opt publish=ports
  env=environment label=labels annotation=annotations device=devices add-host=extra_hosts sysctl=sysctls device-cgroup-rule=device_cgroup_rules`);

/** The flags whose values have the form `key=value`. */
export const MAPS = pairs('log-opt=logging.options storage-opt');

/** The flags for the container's place in its network. */
export const ENDPOINT = pairs('ip=ipv4_address ip6=ipv6_address network-alias=aliases net-alias=aliases');
